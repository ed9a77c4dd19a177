// Reads the small files of a zip archive (PKWARE's APPNOTE, section 4.3). docs/design/dependencies.md says why no library does.
import { Inflate } from 'fflate';

export interface ZipEntry {
  readonly path: string;
  /** The unpacked size that the archive states. */
  readonly size: number;
  /** Returns null if the file is damaged or encrypted. Stops as soon as it has more than `size` bytes. */
  readonly unpack: () => Uint8Array | null;
}

const SIGNATURES = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 } as const;
const END_BYTES = 22;
const MAX_COMMENT_BYTES = 0xffff;
/** A field with this value is in the entry's zip64 record instead. */
const IN_ZIP64 = 0xffffffff;
/** One byte can expand to about 1,000, so this limits the overshoot. */
const SLICE_BYTES = 1024;

export const isZip = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] ?? 32) < 9;

/** Lists at most `maxEntries` files and folders, without unpacking any. Returns null if the archive is cut off or damaged. */
export function zipEntries(bytes: Uint8Array, maxEntries: number): ZipEntry[] | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const u16 = (at: number) => view.getUint16(at, true);
  const u32 = (at: number) => view.getUint32(at, true);
  const u64 = (at: number) => Number(view.getBigUint64(at, true));

  function entryAt(at: number): ZipEntry {
    const name = bytes.subarray(at + 46, at + 46 + u16(at + 28));
    let extra = at + 46 + name.length;
    function nextWide(): number {
      while (u16(extra) !== 1) extra += 4 + u16(extra + 2);
      return u64(extra + 4 + 8 * wideFields++);
    }
    let wideFields = 0;
    const [size = 0, packed = 0, header = 0] = [24, 20, 42].map((i) =>
      u32(at + i) === IN_ZIP64 ? nextWide() : u32(at + i),
    );
    const start = header + 30 + u16(header + 26) + u16(header + 28);
    const [data, method, isEncrypted] = [bytes.subarray(start, start + packed), u16(at + 10), u16(at + 8) & 1];
    return {
      path: new TextDecoder().decode(name).replaceAll('\\', '/'),
      size,
      unpack: () => (isEncrypted ? null : method === 0 && packed === size ? data : inflated(data, size)),
    };
  }

  try {
    let end = bytes.length - END_BYTES;
    while (u32(end) !== SIGNATURES.end) if (bytes.length - --end > END_BYTES + MAX_COMMENT_BYTES) return null;
    const end64 = end >= 20 && u32(end - 20) === SIGNATURES.zip64Locator ? u64(end - 12) : null;
    const [count, first] = end64 === null ? [u16(end + 10), u32(end + 16)] : [u64(end64 + 32), u64(end64 + 48)];
    const entries: ZipEntry[] = [];
    for (
      let at = first;
      entries.length < Math.min(count, maxEntries);
      at += 46 + u16(at + 28) + u16(at + 30) + u16(at + 32)
    ) {
      if (u32(at) !== SIGNATURES.entry) return null;
      entries.push(entryAt(at));
    }
    return entries;
  } catch {
    return null; // an offset is outside the archive
  }
}

function inflated(data: Uint8Array, size: number): Uint8Array | null {
  // Deflate never needs this much. Without the check, many entries could share one long stream of empty blocks.
  if (data.length > 2 * size + SLICE_BYTES) return null;
  const whole = new Uint8Array(size);
  let filled = 0;
  const inflate = new Inflate((chunk) => {
    whole.set(chunk, filled); // throws if it doesn't fit
    filled += chunk.length;
  });
  try {
    for (let at = 0; at < data.length; at += SLICE_BYTES)
      inflate.push(data.subarray(at, at + SLICE_BYTES), at + SLICE_BYTES >= data.length);
  } catch {
    return null;
  }
  return filled === size ? whole : null;
}
