// Encodes frames as a video file. The library is large, so load this only when somebody wants a clip.
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
  WebMOutputFormat,
} from 'mediabunny';
import { FRAME_RATE } from './clip.ts';

/** In bits per second. The longest clip then stays under 8 MB, which chat programs take. */
const BITRATE = 2_000_000;

/** MP4 with H.264, which every slide program plays, or else WebM. `paint` draws a frame onto the canvas. Null: no codec is there. */
export async function encodeVideo(
  canvas: OffscreenCanvas,
  frames: number,
  paint: (frame: number) => Promise<void>,
): Promise<Blob | null> {
  const { width, height } = canvas;
  const quality = new Quality({ bitrate: BITRATE });
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height, quality });
  if (codec === null) return null;
  const format = codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, { codec, quality });
  output.addVideoTrack(source, { frameRate: FRAME_RATE });
  await output.start();
  try {
    for (let frame = 0; frame < frames; frame++) {
      await paint(frame);
      await source.add(frame / FRAME_RATE, 1 / FRAME_RATE);
    }
  } catch (error) {
    await output.cancel(); // frees the encoder
    throw error;
  }
  await output.finalize();
  return new Blob([output.target.buffer ?? ''], { type: format.mimeType });
}
