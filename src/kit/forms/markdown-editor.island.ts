// A script of its own, fetched by the pages that have a Markdown field.
import '@github/markdown-toolbar-element';
import { markdownHtml } from '../formats/markdown.ts';

function showPreview(field: HTMLTextAreaElement, isShown: boolean): void {
  const id = `${field.id}-preview`;
  document.getElementById(id)?.remove();
  if (!isShown) return;
  const preview = Object.assign(document.createElement('div'), { id, className: 'prose markdown-preview' });
  preview.innerHTML = markdownHtml(field.value);
  // Following a link would leave the form.
  for (const link of preview.querySelectorAll('a')) link.target = '_blank';
  field.after(preview);
}

document.addEventListener('click', ({ target }) => {
  if (!(target instanceof HTMLButtonElement)) return;
  const field = document.getElementById(target.dataset['preview'] ?? '');
  if (!(field instanceof HTMLTextAreaElement)) return;
  target.ariaPressed = String(target.ariaPressed !== 'true');
  showPreview(field, target.ariaPressed === 'true');
});

document.addEventListener('input', ({ target }) => {
  if (target instanceof HTMLTextAreaElement && document.getElementById(`${target.id}-preview`))
    showPreview(target, true);
});
