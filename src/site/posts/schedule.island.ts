// Names a post's button after what it will do. Without scripts the label stays, since it could not follow the date.

function nameButton(): void {
  const form = document.querySelector<HTMLFormElement>('form[data-publish-later]');
  const button = form?.querySelector('button[name=publish], button[type=submit]:not([name], [data-kind])');
  if (!form || !button) return;
  const label = form.dataset[new FormData(form).get('publishDay') ? 'publishLater' : 'publishNow'] ?? '';
  // A browser may drop a click on a button whose text is replaced meanwhile.
  if (button.textContent !== label) button.textContent = label;
}

export function startScheduleButton(): void {
  nameButton();
  for (const event of ['input', 'change', 'turbo:load']) document.addEventListener(event, nameButton);
}
