// A picture or a data block in the editor, with its description or caption.
import type { Node } from 'prosemirror-model';
import { NodeSelection, Selection } from 'prosemirror-state';
import type { Decoration, EditorView, NodeView } from 'prosemirror-view';
import { element } from '../base/element.island.ts';
import { pictureAccept } from '../files/photo-upload.ts';
import { widthLimit } from '../formats/picture-rows.ts';
import type { Embed, PictureLayout } from '../formats/rich-text.ts';
import type { EditorContext } from './context.ts';
import { button, chooseFile, textBox, words } from './dom.ts';
import { pictureControls } from './picture-controls.island.ts';
import { followsPicture, previousPictureEnd } from './picture-rows.ts';
import { fits, isUploading, startUpload } from './pictures.ts';
import { blockName } from './speech.ts';

export class EmbedView implements NodeView {
  readonly dom = element('div', { class: 'editor-embed', role: 'group' });
  readonly #shown = element('div', { class: 'editor-embed-content' });
  readonly #label = textBox(() => this.#leave());
  readonly #choose = button('', () => chooseFile(pictureAccept, (file) => this.#upload(file)));
  readonly #layout = pictureControls((layout) => this.#arrange(layout));
  readonly #view: EditorView;
  readonly #position: () => number | undefined;
  readonly #context: EditorContext;
  #node: Node;

  constructor(
    node: Node,
    view: EditorView,
    position: () => number | undefined,
    context: EditorContext,
    decorations: readonly Decoration[],
  ) {
    this.#node = node;
    this.#view = view;
    this.#position = position;
    this.#context = context;
    const w = words();
    const isPicture = node.attrs['kind'] === 'image';
    const name = element('span', {}, isPicture ? w.description : w.caption);
    const tools = element(
      'div',
      { class: 'editor-embed-tools' },
      ...(isPicture ? [...this.#layout.labels, this.#choose] : []),
      button(w.moveUp, () => this.#move(-1)),
      button(w.moveDown, () => this.#move(1)),
      button(w.remove, () => this.#remove()),
    );
    const label = element('label', {}, name, this.#label);
    this.dom.append(this.#shown, element('div', { class: 'editor-embed-controls' }, label, tools));
    this.#label.addEventListener('input', () => this.#describe());
    this.#draw();
    this.update(node, decorations);
  }

  update(node: Node, decorations: readonly Decoration[]): boolean {
    const before = this.#node.attrs;
    if (node.attrs['kind'] !== before['kind']) return false;
    this.#node = node;
    this.dom.ariaLabel = blockName(node);
    if (['id', 'upload'].some((name) => node.attrs[name] !== before[name])) this.#draw();
    if (this.#label.value !== node.attrs['label']) this.#label.value = node.attrs['label'];
    this.#layout.show(node.attrs, followsPicture(decorations));
    this.#limitWidth();
    return true;
  }

  stopEvent({ target }: Event): boolean {
    return target instanceof Element && target.closest('.editor-embed-controls') !== null;
  }

  ignoreMutation(): boolean {
    return true;
  }

  #draw(): void {
    const { kind, id } = this.#node.attrs as Embed;
    if (kind === 'block') void this.#drawBlock(id);
    else if (isUploading(this.#node.attrs['upload'])) this.#show('waiting', words().sending);
    else if (id === '' || !this.#context.images) this.#show('missing', words().fileMissing);
    else {
      // Its description is in the field below.
      const picture = element('img', { src: `${this.#context.images}/${id}`, alt: '', draggable: 'false' });
      picture.addEventListener(
        'error',
        () => picture.parentNode && this.#show('missing', words().fileMissing),
      );
      picture.addEventListener('load', () => this.#limitWidth());
      this.#show('ready', picture);
    }
  }

  async #drawBlock(id: string): Promise<void> {
    this.#show('waiting', words().loading);
    const html = await fetch(`${this.#context.blockPreviews}/${id}`)
      .then((answer) => answer.text())
      .catch(() => '');
    if (this.#node.attrs['id'] !== id) return;
    const content = new DOMParser().parseFromString(html, 'text/html').querySelector('[data-block-content]');
    // Following a link would leave the form.
    for (const link of content?.querySelectorAll('a') ?? []) link.setAttribute('target', '_blank');
    this.#show(content ? 'ready' : 'missing', content ?? words().noPreview);
  }

  #show(state: 'waiting' | 'missing' | 'ready', content: Element | string): void {
    this.dom.dataset['state'] = state;
    this.#shown.replaceChildren(content);
    this.#choose.textContent = state === 'missing' ? words().chooseFile : words().replace;
  }

  #limitWidth(): void {
    const picture = this.#shown.querySelector<HTMLImageElement>(':scope > img');
    if (!picture?.naturalWidth) return;
    const pixels = { width: picture.naturalWidth, height: picture.naturalHeight };
    picture.style.setProperty('--limit', String(widthLimit(this.#node.attrs, pixels)));
  }

  #arrange({ width, isBeside }: Required<PictureLayout>): void {
    const { tr, doc } = this.#view.state;
    const at = this.#position();
    if (at === undefined) return;
    tr.setNodeAttribute(at, 'width', width).setNodeAttribute(at, 'isBeside', isBeside);
    if (isBeside) tr.delete(previousPictureEnd(doc, at) ?? at, at);
    this.#view.dispatch(tr);
  }

  #describe(): void {
    const at = this.#position();
    if (at !== undefined)
      this.#view.dispatch(this.#view.state.tr.setNodeAttribute(at, 'label', this.#label.value));
  }

  #upload(file: File): void {
    if (!fits(this.#context, file, this.#context.imageBytes)) return;
    const at = this.#position();
    if (at === undefined) return;
    // This step changes nothing, but undoing it brings the present picture back.
    const tr = this.#view.state.tr.setNodeAttribute(at, 'id', this.#node.attrs['id']);
    this.#view.dispatch(tr.setNodeAttribute(at, 'upload', startUpload(this.#view, this.#context, file)));
  }

  #leave(): void {
    const { tr } = this.#view.state;
    this.#view.dispatch(tr.setSelection(Selection.near(tr.doc.resolve((this.#position() ?? 0) + 1))));
    this.#view.focus();
  }

  #remove(): void {
    const at = this.#position();
    if (at !== undefined) this.#view.dispatch(this.#view.state.tr.delete(at, at + 1));
    this.#view.focus();
  }

  #move(direction: 1 | -1): void {
    const { tr } = this.#view.state;
    const at = this.#position();
    if (at === undefined) return;
    const neighbour = tr.doc.maybeChild(tr.doc.resolve(at).index() + direction);
    if (!neighbour) return;
    const to = at + direction * neighbour.nodeSize;
    tr.delete(at, at + 1).insert(to, this.#node);
    this.#view.focus();
    this.#view.dispatch(tr.setSelection(NodeSelection.create(tr.doc, to)).scrollIntoView());
  }
}
