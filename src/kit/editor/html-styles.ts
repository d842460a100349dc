// The look of a pasted element, from its tag, the paste's style sheets and its own style. The paste is never drawn.

export type Style = Readonly<Record<string, string | undefined>>;

const bold = { 'font-weight': 'bold' };
const italic = { 'font-style': 'italic' };
const struck = { 'text-decoration': 'line-through' };

const tagStyles = new Map<string, Style>([
  ['b', bold],
  ['strong', bold],
  ['i', italic],
  ['em', italic],
  ['s', struck],
  ['strike', struck],
  ['del', struck],
  ['u', { 'text-decoration': 'underline' }],
  ['mark', { 'mso-highlight': 'yellow' }],
  ['sup', { 'vertical-align': 'super' }],
  ['sub', { 'vertical-align': 'sub' }],
  ['pre', { 'white-space': 'pre' }],
]);

const usedProperty =
  /(?:^|;)\s{0,40}(font-(?:weight|style|family)|text-decoration|vertical-align|white-space|display|visibility|list-style-type|mso-(?:list|hide|element|highlight))(?:-line)? ?:([^;!]*)/g;

/** The browser's own reader would drop Word's `mso-` properties. */
function declarations(text: string): Style {
  const found = [...text.toLowerCase().matchAll(usedProperty)];
  return Object.fromEntries(found.map(([, name, value]) => [name, value?.trim()]));
}

/** Office programs only write the selectors `tag`, `.class` and `tag.class`. */
export function styleReader(pasted: Document): (element: Element) => Style {
  const rules = new Map<string, Style>();
  const sheets = [...pasted.querySelectorAll('style')].map((sheet) => sheet.textContent).join('');
  for (const rule of sheets.replace(/<!--|-->|\/\*[^*]*\*\//g, '').split('}')) {
    const [selectors = '', body = ''] = rule.split('{');
    const style = declarations(body);
    for (const name of selectors.split(',').map((one) => one.trim()))
      rules.set(name, { ...rules.get(name), ...style });
  }
  return (element) => {
    const tag = element.localName;
    const face = element.getAttribute('face')?.toLowerCase();
    const style = { ...tagStyles.get(tag), ...rules.get(tag), ...(face && { 'font-family': face }) };
    for (const name of element.classList)
      Object.assign(style, rules.get(`.${name}`), rules.get(`${tag}.${name}`));
    return { ...style, ...declarations(element.getAttribute('style') ?? '') };
  };
}

export function isHidden(element: Element, style: Style): boolean {
  return (
    element.matches('script, style, template, title, noscript, xml, [hidden], .msoDel') ||
    style['display'] === 'none' ||
    style['visibility'] === 'hidden' ||
    style['mso-hide'] === 'all'
  );
}
