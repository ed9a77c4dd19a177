// Lets React update a page that the browser has translated.
//
// Chrome replaces text nodes with <font> elements. React still holds the old nodes, so its updates would be lost, and removing one
// would throw (github.com/facebook/react/issues/11538). We therefore remember the children of each translated element, and put them
// back just before the page changes one. The browser then translates the new text. No view has to know about this.

/** The children that a node had before it was translated. */
const originalChildren = new WeakMap<Node, Node[]>();
const originalParents = new WeakMap<Node, Node>();
/** The text of a node before its neighbours were merged into it. */
const originalTexts = new WeakMap<Node, string>();

/** The page itself never renders this element. */
const isFont = (node: unknown): boolean => node instanceof HTMLFontElement;

/** Whether the record is from `normalize()`, with which a translator may join adjacent texts first. */
function isMerge({ previousSibling, removedNodes }: MutationRecord, before: MutationRecord | undefined): boolean {
  const removed = removedNodes[0];
  if (before?.target !== previousSibling || !(previousSibling instanceof Text && removed instanceof Text)) return false;
  return previousSibling.data.startsWith(before.oldValue + removed.data);
}

/** Works out how the nodes were before these changes, by undoing the changes on lists. */
function rememberOriginals(records: readonly MutationRecord[]): void {
  for (const { target, oldValue } of records)
    if (oldValue !== null && !originalTexts.has(target)) originalTexts.set(target, oldValue);
  const lists = new Map<Node, Node[]>();
  for (const { type, target, previousSibling, addedNodes, removedNodes } of records.toReversed()) {
    if (type !== 'childList' || isFont(target) || originalChildren.has(target)) continue;
    const children = lists.get(target) ?? [...target.childNodes];
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, addedNodes.length, ...removedNodes);
    lists.set(target, children);
  }
  for (const [parent, children] of lists) {
    originalChildren.set(parent, children);
    for (const child of children) originalParents.set(child, parent);
  }
}

function restoreChildren(parent: Node): void {
  const children = originalChildren.get(parent);
  if (!children) return;
  originalChildren.delete(parent);
  for (const child of Array.from(parent.childNodes)) if (!children.includes(child)) child.remove();
  children.forEach((child, i) => {
    // Moving an element that is in its place would take its focus away.
    if (parent.childNodes[i] !== child) parent.insertBefore(child, parent.childNodes[i] ?? null);
    if (child instanceof Text) child.data = originalTexts.get(child) ?? child.data;
    originalTexts.delete(child);
    originalParents.delete(child);
  });
}

/** Makes a node ready for a change: it is in the document, and has its own children. */
function restore(node: Node): void {
  const parent = originalParents.get(node) ?? node.parentNode;
  if (parent && (node instanceof Text || !node.isConnected)) restore(parent);
  restoreChildren(node);
}

/** Wraps the members of `Node` with which React changes children and texts. */
function restoreBeforeChanges(): void {
  // A translator that runs as a script of the page uses these members too, and must not undo its own work.
  let isTranslating = false;
  for (const name of ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent']) {
    const member = Object.getOwnPropertyDescriptor(Node.prototype, name) ?? {};
    const kind = member.set ? 'set' : 'value';
    Object.defineProperty(Node.prototype, name, {
      [kind](this: Node, ...values: unknown[]): unknown {
        if (!isTranslating && isFont(values[0])) {
          isTranslating = true;
          queueMicrotask(() => {
            isTranslating = false;
          });
        }
        if (!isTranslating) restore(this);
        return member[kind].apply(this, values);
      },
    });
  }
}

/** Until a translation begins, this only observes. */
export function watchBrowserTranslation(): void {
  let hasBegun = false;
  new MutationObserver((records) => {
    if (!records.some((one, i) => [...one.addedNodes].some(isFont) || isMerge(one, records[i - 1]))) return;
    rememberOriginals(records);
    if (!hasBegun) restoreBeforeChanges();
    hasBegun = true;
  }).observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
}
