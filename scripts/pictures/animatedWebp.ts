// Joins still WebP images into an animation, in WebP's RIFF container (RFC 9649). Browsers encode only stills.

export interface Frame {
  /** As large as the animation. Where it is transparent, the frame before shows through. */
  readonly webp: Buffer;
  readonly durationMs: number;
}

const FILE_HEADER_BYTES = 12;
const CHUNK_HEADER_BYTES = 8;
const HAS_ALPHA = 0x10;
const IS_ANIMATED = 0x02;

function littleEndian(value: number, byteCount: number): Buffer {
  const bytes = Buffer.alloc(byteCount);
  bytes.writeUIntLE(value, 0, byteCount);
  return bytes;
}

function chunk(name: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.from(name), littleEndian(body.length, 4), body, Buffer.alloc(body.length % 2)]);
}

/** Returns the chunks with a still's pixels, without its header and colour profile. */
function pixelChunks(webp: Buffer): Buffer[] {
  const chunks: Buffer[] = [];
  for (let start = FILE_HEADER_BYTES; start < webp.length;) {
    const size = webp.readUInt32LE(start + 4);
    const end = start + CHUNK_HEADER_BYTES + size + (size % 2);
    if (['ALPH', 'VP8 ', 'VP8L'].includes(webp.toString('ascii', start, start + 4)))
      chunks.push(webp.subarray(start, end));
    start = end;
  }
  return chunks;
}

export function animatedWebp(frames: readonly Frame[], width: number, height: number): Buffer {
  const size = Buffer.concat([littleEndian(width - 1, 3), littleEndian(height - 1, 3)]);
  const [noBackground, loopForEver] = [Buffer.alloc(4), Buffer.alloc(2)];
  const [topLeft, blendAndKeep] = [Buffer.alloc(6), Buffer.alloc(1)];
  return chunk(
    'RIFF',
    Buffer.from('WEBP'),
    chunk('VP8X', littleEndian(HAS_ALPHA | IS_ANIMATED, 4), size),
    chunk('ANIM', noBackground, loopForEver),
    ...frames.map(({ webp, durationMs }) =>
      chunk('ANMF', topLeft, size, littleEndian(durationMs, 3), blendAndKeep, ...pixelChunks(webp)),
    ),
  );
}
