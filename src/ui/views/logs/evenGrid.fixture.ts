// A table of logs whose columns all have one width, for tests of what is drawn over it.
import type { ServerNode } from '../../../model/world.ts';
import type { LogGrid, Span } from '../../figures/shapes.ts';
import { tableGrid } from './grids.ts';

export function evenGrid(servers: readonly ServerNode[], height: number, width: number, x: Span): LogGrid {
  const column: LogGrid['column'] = (index) => ({ from: (index - 1) * width + 3, to: index * width - 3 });
  return { ...tableGrid(servers, height, [], x.to), x, column };
}
