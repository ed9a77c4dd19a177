// Keeps the browser's translation away from code, in elements that show either code or prose.

/** A process (`n3`), a field (`votedFor`) or an operation (`put x 1`). */
const CODE = /^([a-z]\d+|[a-z]+[A-Z]\w+|(get|put|append|delete|del|cas) .+)$/;

export const translateAttribute = (text: string): 'no' | undefined => (CODE.test(text) ? 'no' : undefined);
