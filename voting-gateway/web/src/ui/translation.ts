/**
 * Keeps a page true while the browser translates it.
 *
 * A translator replaces text nodes with its own. React would go on writing to the old ones, which nobody sees, and would fail to
 * remove them. So whatever others do to an element's children is noted, and undone just before React changes them. The
 * translator then finds new text, and translates that.
 *
 * React's changes are known by the five members of `Node` that it makes them with. Translators mostly run outside the page's
 * scripts, where these are not wrapped.
 */

/** What others have done to each element's children, newest first. */
const changes = new WeakMap<Node, MutationRecord[]>();
/** The elements from which others have removed nodes. */
const formerParents = new WeakMap<Node, Node>();

const elementOf = (node: Node): Node | null => (node instanceof Text ? (formerParents.get(node) ?? node.parentNode) : node);

function note(records: MutationRecord[]): void {
  for (const { target, removedNodes } of records) for (const node of removedNodes) formerParents.set(node, target);
  for (const record of records) {
    const element = elementOf(record.target);
    // React fills a text area in another way, at every key.
    if (element && element.nodeName !== 'TEXTAREA') changes.set(element, [record, ...(changes.get(element) ?? [])]);
  }
}

function undo(element: Node): void {
  for (const { target, oldValue, addedNodes, removedNodes, nextSibling } of changes.get(element) ?? []) {
    if (oldValue !== null) (target as Text).data = oldValue;
    for (const node of addedNodes) (node as ChildNode).remove();
    if (nextSibling) (nextSibling as ChildNode).before(...removedNodes);
    else (element as Element).append(...removedNodes);
  }
  changes.delete(element);
}

type Change = (this: Node, ...values: unknown[]) => unknown;

/** Call it once, before React renders. */
export function followTranslation(root: HTMLElement): void {
  // A translator among the page's own scripts is known by its `font` elements, until its task ends.
  let isTranslating = false;
  const observer = new MutationObserver((records) => {
    note(records);
    isTranslating = false;
  });
  observer.observe(root, { subtree: true, childList: true, characterDataOldValue: true });

  const afterUndoing = (change: Change): Change =>
    function (...values) {
      isTranslating ||= values[0] instanceof HTMLFontElement && root.contains(this);
      if (isTranslating) return change.apply(this, values);
      note(observer.takeRecords());
      const element = elementOf(this);
      if (element) undo(element);
      const result = change.apply(this, values);
      // React writes an element's only text to the node that it finds there, which may have been the translator's.
      if (element && element !== this && !this.parentNode) element.textContent = this.nodeValue;
      observer.takeRecords();
      return result;
    };

  for (const name of ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent']) {
    const { value, set } = Object.getOwnPropertyDescriptor(Node.prototype, name) as { value: Change; set?: Change };
    Object.defineProperty(Node.prototype, name, set ? { set: afterUndoing(set) } : { value: afterUndoing(value) });
  }
}
