/** An element whose texts are never read as markup. */
export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> = {},
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

export function button(label: string, onclick: () => void, kind = 'quiet'): HTMLButtonElement {
  const created = element('button', { type: 'button', className: 'button', onclick }, label);
  created.dataset['kind'] = kind;
  return created;
}

export function choiceTag({
  label,
  colour,
}: {
  readonly label: string;
  readonly colour: string | null;
}): HTMLElement {
  const tag = element('span', { className: colour ? 'choice-tag' : '' }, label);
  if (colour) tag.dataset['colour'] = colour;
  return tag;
}

export function parsePage(html: string): Document {
  // The page's policy forbids inline styles, even in a document that is only parsed.
  return new DOMParser().parseFromString(html.replace(/<style[^>]*>[^<]*<\/style>/g, ''), 'text/html');
}
