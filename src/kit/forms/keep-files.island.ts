// A refused form is drawn again, which empties its file fields. This puts back each file that was not itself refused,
// unless the server kept it, as it does a picture.

let sent: { readonly action: string | null; readonly files: ReadonlyMap<string, readonly File[]> } | null =
  null;

export function keepChosenFiles(): void {
  document.addEventListener('turbo:submit-start', ({ target }) => {
    if (!(target instanceof HTMLFormElement)) return;
    const files = new Map(fileFields(target).map((field) => [field.name, [...(field.files ?? [])]]));
    sent = { action: target.getAttribute('action'), files };
  });
  document.addEventListener('turbo:render', () => {
    for (const field of fileFields(document)) restore(field);
    sent = null;
  });
}

function fileFields(within: ParentNode): HTMLInputElement[] {
  return [...within.querySelectorAll<HTMLInputElement>('input[type="file"]')];
}

function restore(field: HTMLInputElement): void {
  const note = field.parentElement?.querySelector('[data-choose-again]');
  const files = sent?.files.get(field.name);
  if (!note || !files || field.form?.getAttribute('action') !== sent?.action) return;
  if (field.hasAttribute('aria-invalid')) return;
  const list = new DataTransfer();
  for (const file of files) list.items.add(file);
  field.files = list.files;
  note.remove();
}
