// A script of its own, fetched by the pages that have a Markdown field. `<text-editor>` comes just before the field's textarea.
import { startHoldingButtons } from '../forms/background.island.ts';
import { Editor } from './editor.ts';

class TextEditor extends HTMLElement {
  #editor: Editor | undefined;

  connectedCallback(): void {
    // Turbo may only be moving it, or may not have added the textarea yet.
    queueMicrotask(() => this.refresh());
  }

  disconnectedCallback(): void {
    queueMicrotask(() => this.refresh());
  }

  refresh(): void {
    const field = this.isConnected ? this.nextElementSibling : null;
    if (this.#editor?.field === field) {
      this.#editor.refresh();
      return;
    }
    this.#editor?.destroy();
    this.#editor = field instanceof HTMLTextAreaElement ? new Editor(this, field) : undefined;
  }
}

customElements.define('text-editor', TextEditor);

// When Turbo refreshes the page in place, the editor stays, then takes what its textarea holds.
document.addEventListener('turbo:before-morph-element', (event) => {
  const { target, detail } = event as CustomEvent<{ newElement?: Element }>;
  if (!(target instanceof TextEditor) || !detail.newElement) return;
  event.preventDefault();
  const field = target.nextElementSibling;
  const isSaved = field instanceof HTMLTextAreaElement && field.value.trim() === field.dataset['stored'];
  queueMicrotask(() => {
    // A field in which somebody typed keeps its text. With the page's newer version number, that would erase a colleague's.
    if (isSaved) field.value = field.defaultValue;
    target.refresh();
  });
});

// This script has its own list of work under way: the uploads of pictures.
startHoldingButtons();
