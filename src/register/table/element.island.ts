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
