import { announce } from './announce.island.ts';

export function startCopyLinks(): void {
  if (!navigator.clipboard) return;
  document.addEventListener('click', copyAddress);
  for (const event of ['turbo:load', 'turbo:render']) document.addEventListener(event, showButtons);
}

function showButtons(): void {
  for (const button of document.querySelectorAll('[data-copy]')) button.removeAttribute('hidden');
}

function copyAddress({ target }: MouseEvent): void {
  const button = (target as Element).closest?.<HTMLElement>('[data-copy]');
  const field = button && document.getElementById(button.dataset['copy'] ?? '');
  if (!button || !(field instanceof HTMLInputElement)) return;
  const copied = button.dataset['copied'] ?? '';
  navigator.clipboard.writeText(field.value).then(
    () => {
      button.textContent = copied;
      announce(copied);
    },
    () => field.select(),
  );
}
