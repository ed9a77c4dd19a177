// Runs a scenario again up to a step, and writes down what happens in the format of another program.
import type { World } from '../model/world.ts';
import { mermaidExporter } from '../recordings/export/mermaid.ts';
import type { Exporter } from '../recordings/export/run.ts';
import { shivizExporter } from '../recordings/export/shiviz.ts';
import { traceExporter } from '../recordings/export/trace.ts';
import type { ExportRequest } from '../wire/protocol.ts';
import { CHECKED, simulate } from './timeline/source.ts';
import { advance, inOrder, type Place } from './timeline/walk.ts';

export function exportRun({ scenario, data, format, until }: Omit<ExportRequest, 'type'>): string {
  const userCommands = inOrder(scenario.userCommands);
  let place: Place = { world: simulate(scenario, CHECKED, data).start, done: 0 };
  const exporter = exporterFor(format, place.world, scenario.title);
  while (place.world.step < until) {
    const next = advance(place, userCommands, CHECKED);
    if (next.world === place.world) break; // nothing will ever happen again
    exporter.step({ before: place.world, after: next.world, events: next.events });
    place = next;
  }
  return exporter.text();
}

function exporterFor(format: ExportRequest['format'], start: World, title: string): Exporter {
  if (format === 'mermaid') return mermaidExporter(start.nodes);
  return format === 'shiviz' ? shivizExporter() : traceExporter(start, title);
}
