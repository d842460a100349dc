// Asks before an item is accepted, where its panel holds a confirmation.

const acceptButton = 'form[data-inbox="verdict"] button[value="accept"]';

export function startInboxConfirmation(): void {
  document.addEventListener('click', (event) => {
    const target = event.target as Element;
    const dialog = document.querySelector<HTMLDialogElement>('.inbox-confirmation');
    const accept = document.querySelector<HTMLButtonElement>(acceptButton);
    if (!dialog || !accept?.form || event.defaultPrevented) return;
    if (accept.contains(target)) {
      event.preventDefault();
      open(dialog, accept.form);
    } else if (target.closest('.inbox-confirmation button') && event.detail < 2) {
      dialog.close();
      if (target.closest('[data-confirms]')) accept.form.requestSubmit(accept);
    }
  });
}

function open(dialog: HTMLDialogElement, form: HTMLFormElement): void {
  const answer = form.querySelector<HTMLInputElement>('[type=radio]:checked')?.labels?.[0]?.textContent;
  if (answer) dialog.querySelector('p')?.replaceChildren(answer);
  dialog.showModal();
  // So that a repeated or held Enter confirms nothing.
  dialog.querySelector<HTMLElement>('button:not([data-confirms])')?.focus();
}
