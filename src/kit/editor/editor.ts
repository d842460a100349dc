// One editor over one textarea. The textarea stays the form's field, and gets the text at each change.
import type { Node } from 'prosemirror-model';
import { AllSelection, EditorState, Selection, type Transaction } from 'prosemirror-state';
import { isInTable } from 'prosemirror-tables';
import { EditorView } from 'prosemirror-view';
import { element } from '../base/element.island.ts';
import { visibleLength } from '../formats/rich-text.ts';
import { pageLang } from '../forms/background.island.ts';
import { showLength } from '../forms/length.island.ts';
import { announce } from '../ui/announce.island.ts';
import { contextOf, type EditorContext } from './context.ts';
import { EmbedView } from './embed-view.island.ts';
import { askLink } from './link-box.ts';
import { spokenWords } from './messages.ts';
import { pastePlugin } from './paste.ts';
import { pictureRowsPlugin } from './picture-rows.ts';
import { editingPlugins } from './plugins.ts';
import { readText } from './read-text.ts';
import { replaceText } from './replace-text.ts';
import { describeChange } from './speech.ts';
import { createToolbar, type Toolbar } from './toolbar.ts';
import { toolGroups } from './tools.ts';
import { writeText } from './write-text.ts';

const countDelayMs = 150;

export class Editor {
  readonly #context: EditorContext;
  readonly #view: EditorView;
  readonly #toolbar: Toolbar;
  readonly #listening = new AbortController();
  /** The last text that came from outside. It is posted as it came while the document is the same. */
  #given: { text: string; doc: Node };
  #text: string;
  #countTimer: number | undefined;

  constructor(host: HTMLElement, field: HTMLTextAreaElement) {
    const context = contextOf(field);
    const hadFocus = document.activeElement === field;
    const doc = readText(field.value, context.syntax);
    this.#context = context;
    this.#text = field.value;
    this.#given = { text: field.value, doc };
    const isAllSelected =
      field.selectionEnd - field.selectionStart === field.value.length && field.value !== '';
    const selection = isAllSelected ? new AllSelection(doc) : Selection.atEnd(doc);
    this.#view = new EditorView(null, {
      state: EditorState.create({
        doc,
        // With a first picture selected, the first key would replace it.
        selection: hadFocus ? selection : (Selection.findFrom(doc.resolve(0), 1, true) ?? undefined),
        plugins: [pastePlugin(context), pictureRowsPlugin, ...editingPlugins()],
      }),
      nodeViews: {
        embed: (node, view, position, decorations) =>
          new EmbedView(node, view, position, context, decorations),
      },
      dispatchTransaction: (tr) => this.#apply(tr),
      handleKeyDown: (_, event) => this.#onKey(event),
    });
    this.#toolbar = createToolbar(this.#view, toolGroups(context));
    const bar = element('div', { class: 'editor-bar' }, this.#toolbar.dom, context.linkBox, context.notice);
    host.style.setProperty('--lines', String(field.rows));
    bar.append(element('p', { id: `${field.id}-keys`, hidden: '' }, spokenWords.keys[pageLang()]));
    host.replaceChildren(bar, this.#view.dom);
    this.refresh();
    this.#listen(host);
    this.#followBars(bar);
    if (hadFocus) this.#view.focus();
  }

  get field(): HTMLTextAreaElement {
    return this.#context.field;
  }

  /** Takes the field's text, label, hint and error, which the server may have drawn again. */
  refresh(): void {
    const { field } = this;
    const id = `${field.id}-editor`;
    const label = field.parentElement?.querySelector(':scope > label');
    label?.setAttribute('for', id);
    for (const link of document.querySelectorAll(`a[href="#${CSS.escape(field.id)}"]`))
      link.setAttribute('href', `#${id}`);
    const attributes = {
      id,
      class: 'editor-text',
      role: 'textbox',
      tabindex: '0',
      'aria-multiline': 'true',
      'aria-label': label?.textContent.trim() ?? '',
      'aria-describedby': `${field.getAttribute('aria-describedby') ?? ''} ${field.id}-keys`.trim(),
      'aria-invalid': field.getAttribute('aria-invalid') ?? 'false',
    };
    this.#view.setProps({ attributes });
    field.closest('main')?.setAttribute('data-has-editor', '');
    this.#takeText();
    this.#count();
  }

  destroy(): void {
    clearTimeout(this.#countTimer);
    this.#listening.abort();
    this.#view.destroy();
  }

  #listen(host: HTMLElement): void {
    const { signal } = this.#listening;
    const onInput = (): void => {
      this.#takeText();
      clearTimeout(this.#countTimer);
      this.#countTimer = window.setTimeout(() => this.#count(), countDelayMs);
    };
    this.field.addEventListener('input', onInput, { signal });
    this.field.form?.addEventListener('input', () => this.#takeText(), { signal });
    host.parentElement
      ?.querySelector(':scope > label')
      ?.addEventListener('click', () => this.#view.focus(), { signal });
  }

  /** The saved line and the toolbar stay at the top of the window, and the cursor below them. */
  #followBars(bar: HTMLElement): void {
    const saved = this.field.form?.querySelector<HTMLElement>('.saved');
    const margin = { top: 0, bottom: 30, left: 5, right: 5 };
    this.#view.setProps({ scrollMargin: margin, scrollThreshold: margin });
    const observer = new ResizeObserver(() => {
      const above = saved?.offsetHeight ?? 0;
      bar.style.setProperty('--above', `${above}px`);
      margin.top = above + bar.offsetHeight + 10;
    });
    for (const part of [bar, saved]) if (part) observer.observe(part);
    this.#listening.signal.addEventListener('abort', () => observer.disconnect());
  }

  #onKey(event: KeyboardEvent): boolean {
    if (event.altKey && event.key === 'F10')
      this.#toolbar.dom.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
    else if ((event.ctrlKey || event.metaKey) && event.key === 'k') askLink(this.#view, this.#context);
    else if (event.key === 'Escape' && isInTable(this.#view.state)) this.#leave();
    else return false;
    // Elsewhere Ctrl+K goes to the site's search.
    event.stopPropagation();
    return true;
  }

  /** Goes to the control that follows the editor. */
  #leave(): void {
    const { dom } = this.#view;
    const controls = document.querySelectorAll<HTMLElement>(
      'a[href], button, input, select, textarea, summary, [tabindex]',
    );
    const next = [...controls].find(
      (one) =>
        dom.compareDocumentPosition(one) === dom.DOCUMENT_POSITION_FOLLOWING &&
        one.tabIndex >= 0 &&
        !one.matches(':disabled') &&
        one.checkVisibility({ visibilityProperty: true }),
    );
    dom.blur();
    next?.focus();
  }

  #show(tr: Transaction): Node {
    this.#view.updateState(this.#view.state.apply(tr));
    this.#toolbar.update();
    return this.#view.state.doc;
  }

  #apply(tr: Transaction): void {
    const before = this.#view.state;
    const doc = this.#show(tr);
    const change = describeChange(before, this.#view.state);
    if (change !== '') announce(change);
    if (!tr.docChanged) return;
    const text = doc.eq(this.#given.doc) ? this.#given.text : writeText(doc, this.#context.syntax);
    if (text === this.#text) return;
    this.#text = text;
    this.field.value = text;
    this.field.dispatchEvent(new Event('input', { bubbles: true }));
  }

  #takeText(): void {
    const text = this.field.value;
    if (text === this.#text) return;
    this.#text = text;
    this.#given = { text, doc: this.#show(replaceText(this.#view.state, text, this.#context.syntax)) };
  }

  #count(): void {
    showLength(this.field, visibleLength(this.#text, this.#context.syntax));
  }
}
