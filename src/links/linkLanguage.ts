// The language that an address names: `?lang=zh`, or `&lang=zh` at the end of a link, where people add it.

const FIELD = /(?:^|[?&](?:amp;)?)lang=([\w-]*)/;

/** The parts before `?`, before `#` and after it. */
function partsOf(address: string): { page: string; query: string; fragment: string } {
  const [, page = '', query = '', fragment = ''] = /^([^?#]*)\??([^#]*)#?(.*)$/s.exec(address) ?? [];
  return { page, query, fragment };
}

/** The tag as it's written; null: there's none. One after `#` counts first, because it was added last. */
export function namedLanguage(address: string): string | null {
  const { query, fragment } = partsOf(address);
  return FIELD.exec(fragment)?.[1] || FIELD.exec(query)?.[1] || null;
}

/** The address with this tag before its `#`, where it stays when the page drops the link. */
export function withLanguage(address: string, tag: string): string {
  const { page, query, fragment } = partsOf(address);
  const without = (fields: string): string => fields.replace(new RegExp(FIELD, 'g'), '').replace(/^&/, '');
  const [others, link] = [without(query), without(fragment)];
  return `${page}?${others && `${others}&`}lang=${tag}${link && `#${link}`}`;
}
