// The text, the role and the name of the elements of a parsed page.
import { HTMLElement, type Node, NodeType } from 'node-html-parser';

const textTypes = ['text', 'email', 'url', 'tel', 'date', 'time', 'number', 'password'];

/** The elements that have each ARIA role without saying so. */
const implicitRoles = {
  alert: [],
  banner: ['body > header'],
  button: ['button'],
  checkbox: ['input[type=checkbox]'],
  combobox: ['select'],
  contentinfo: ['body > footer'],
  group: ['fieldset', 'details'],
  heading: ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'],
  link: ['a[href]'],
  listitem: ['li'],
  navigation: ['nav'],
  radio: ['input[type=radio]'],
  region: ['section[aria-label]', 'section[aria-labelledby]'],
  searchbox: ['input[type=search]'],
  status: ['output'],
  table: ['table'],
  textbox: ['textarea', 'input:not([type])', ...textTypes.map((type) => `input[type=${type}]`)],
} as const;

export type AriaRole = keyof typeof implicitRoles;

export const controls = 'input,textarea,select';

export function withRole(root: HTMLElement, role: AriaRole): HTMLElement[] {
  const selectors = [...implicitRoles[role].map((one) => `${one}:not([role])`), `[role=${role}]`];
  return root.querySelectorAll(selectors.join()).filter((one) => !nearest(one, isHidden));
}

function isHidden(element: HTMLElement): boolean {
  return element.tagName === 'TEMPLATE' || element.hasAttribute('hidden');
}

/** The element or its first ancestor that passes. The parser's `closest` compiles its selector again for each ancestor. */
export function nearest(element: HTMLElement, passes: (one: HTMLElement) => boolean): HTMLElement | null {
  if (passes(element)) return element;
  return element.parentNode ? nearest(element.parentNode, passes) : null;
}

export function documentOf(element: HTMLElement): HTMLElement {
  return element.parentNode ? documentOf(element.parentNode) : element;
}

const unseenTags = new Set(['HEAD', 'SCRIPT', 'STYLE', 'TEMPLATE']);
const inWordTags = new Set(['MARK', 'SUB', 'SUP']);
const inlineTags = new Set([...inWordTags, 'A', 'ABBR', 'B', 'CODE', 'EM', 'I', 'SPAN', 'STRONG', 'TIME']);

/** The text on one line, with a space between cells, buttons and other blocks. */
export function textOf(element: HTMLElement, isLeftOut: (one: HTMLElement) => boolean = () => false): string {
  const read = (node: Node): string => {
    if (!(node instanceof HTMLElement)) return node.nodeType === NodeType.TEXT_NODE ? node.text : '';
    if (unseenTags.has(node.tagName) || node.hasAttribute('hidden') || isLeftOut(node)) return '';
    const text = node.childNodes.map(read).join('');
    if (inWordTags.has(node.tagName)) return text;
    return inlineTags.has(node.tagName) ? `\0${text}\0` : ` ${text} `;
  };
  return element.childNodes
    .map(read)
    .join('')
    .replace(/(?<=[\p{L}\d])\0+(?=[\p{L}\d])/gu, ' ')
    .replaceAll('\0', '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** What pages add to a name: the record that a button acts on, "(optional)", a tab's count, a caption's note. */
function isAddition(element: HTMLElement): boolean {
  const classes = ['visually-hidden', 'field-optional', 'waiting-count'];
  return element.tagName === 'SMALL' || classes.some((name) => element.classList.contains(name));
}

/** The element's whole name first, then its name without additions. */
export function namesOf(element: HTMLElement): string[] {
  const label = labelOf(element);
  const names = [element.getAttribute('aria-label')];
  if (label) names.push(textOf(label), textOf(label, isAddition));
  return names.filter((name): name is string => Boolean(name));
}

const captionTags: Readonly<Record<string, string>> = {
  TABLE: 'caption',
  FIELDSET: 'legend',
  DETAILS: 'summary',
};

function labelOf(element: HTMLElement): HTMLElement | null {
  const labelledBy = element.getAttribute('aria-labelledby');
  if (labelledBy) return documentOf(element).getElementById(labelledBy);
  const caption = captionTags[element.tagName];
  if (caption) return element.querySelector(caption);
  if (['NAV', 'SECTION'].includes(element.tagName)) return null;
  if (!element.matches(controls)) return element;
  const label = element.id ? documentOf(element).querySelector(`label[for="${element.id}"]`) : null;
  return label ?? nearest(element, (one) => one.tagName === 'LABEL');
}
