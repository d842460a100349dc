// Inserts what is pasted, dropped or imported, and says what could not be kept.
import { closeHistory } from 'prosemirror-history';
import { Fragment, type Node, Slice } from 'prosemirror-model';
import { Plugin, TextSelection } from 'prosemirror-state';
import { isInTable, handlePaste as pasteCells } from 'prosemirror-tables';
import type { EditorView } from 'prosemirror-view';
import { cleanPlainText } from '../formats/clean-text.ts';
import { isWebAddress, listDepthMax, markdownTokens } from '../formats/markdown.ts';
import { literalStarts } from '../formats/plain-text.ts';
import type { Syntax } from '../formats/rich-text.ts';
import { pageLang } from '../forms/background.island.ts';
import { announce } from '../ui/announce.island.ts';
import { alsoTell, type EditorContext, tell } from './context.ts';
import { convertDocx } from './docx.ts';
import { words } from './dom.ts';
import { cellLines } from './html-table.ts';
import { insertBlocks } from './insert.ts';
import { type PasteNote, pasteNotes, pasteRefusals } from './messages.ts';
import {
  blocksMax,
  charactersMax,
  checkTable,
  docxBytesMax,
  PasteRefused,
  picturesMax,
  refuseIf,
} from './paste-limits.ts';
import { fits, startUpload } from './pictures.ts';
import { type Pasted, readHtml } from './read-html.ts';
import { readBlocks } from './read-text.ts';
import { listDepth, marks, nodes, paragraphOf, schema } from './schema.ts';
import { describeChange } from './speech.ts';

/** It takes the events themselves: ProseMirror would parse a paste of any size before asking. */
export function pastePlugin(context: EditorContext): Plugin {
  const paste = (view: EditorView, event: ClipboardEvent): boolean => {
    if (!event.clipboardData) return false;
    event.preventDefault();
    receive(view, context, event.clipboardData);
    return true;
  };
  const drop = (view: EditorView, event: DragEvent): boolean => {
    if (view.dragging || !event.dataTransfer) return false;
    event.preventDefault();
    const place = view.posAtCoords({ left: event.clientX, top: event.clientY });
    if (place)
      view.dispatch(view.state.tr.setSelection(TextSelection.near(view.state.doc.resolve(place.pos))));
    receive(view, context, event.dataTransfer);
    view.focus();
    return true;
  };
  return new Plugin({ props: { handleDOMEvents: { paste, drop } } });
}

function receive(view: EditorView, context: EditorContext, data: DataTransfer): void {
  const [html, text, files] = [data.getData('text/html'), data.getData('text/plain'), [...data.files]];
  const { selection, tr } = view.state;
  const isOnWords = selection instanceof TextSelection && !selection.empty;
  const isOnAddress = isWebAddress(tr.doc.textBetween(selection.from, selection.to));
  if (isOnWords && !isOnAddress && /^\S{1,2000}$/.test(text) && isWebAddress(text)) {
    view.dispatch(tr.addMark(selection.from, selection.to, marks.link.create({ href: text })));
    return;
  }
  explainingRefusal(context, () => {
    const read = html === '' ? null : readHtml(html, context.syntax);
    const blocks = read?.blocks ?? [];
    // Office programs add a picture of the copied text or cells.
    if (files.length >= Math.max(1, blocks.length) && blocks.every((block) => block.isAtom))
      return insertFiles(view, context, files);
    const isRead = read && (blocks.length > 0 || read.notes.size > 0);
    insert(view, context, withOuterSpaces(isRead ? read : readPlain(text, context.syntax), text));
  });
}

function explainingRefusal(context: EditorContext, work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof PasteRefused)) throw error;
    tell(context, pasteRefusals[error.reason][pageLang()], 'error');
  }
}

function readPlain(text: string, syntax: Syntax): Pasted {
  refuseIf(text.length > charactersMax || text.split('\n').length > blocksMax, 'tooLarge');
  // One line is no list: « - 12 % » keeps its sign.
  const typed = /[\r\n\t]/.test(text.trim()) ? text : literalStarts(text.trim());
  const source = cleanPlainText(typed, syntax);
  // The usual reading makes paragraphs of the items that are too deep, and would not show them.
  const items = markdownTokens(source, { cutsDeepLists: true }).filter(
    ({ type }) => type === 'list_item_open',
  );
  refuseIf(
    items.some(({ level }) => level > 2 * listDepthMax),
    'tooDeep',
  );
  const blocks = readBlocks(source, syntax);
  const notes = new Set<PasteNote>();
  for (const table of blocks.filter(({ type }) => type === nodes.table)) {
    checkTable(table.childCount, table.child(0).childCount);
    if (table.attrs['hasHeader']) notes.add('header');
  }
  if (syntax === 1 && source !== cleanPlainText(typed, 2)) notes.add('noTables');
  return { blocks, notes, files: new Map() };
}

/** A few words that are pasted into a sentence keep the spaces around them. */
function withOuterSpaces(pasted: Pasted, text: string): Pasted {
  const [only] = pasted.blocks;
  if (pasted.blocks.length !== 1 || !only?.isTextblock) return pasted;
  const space = (sign = ''): Node[] => (/[ \u00a0\u202f]/.test(sign) ? [schema.text(sign)] : []);
  const content = [...space(text[0]), ...only.children, ...space(text.at(-1))];
  return { ...pasted, blocks: [only.copy(Fragment.from(content))] };
}

function insert(view: EditorView, context: EditorContext, { blocks: read, notes, files }: Pasted): void {
  refuseIf(read.filter((block) => block.isAtom).length > picturesMax, 'tooLarge');
  const blocks = read.map((block) => {
    const file = files.get(block);
    return file ? nodes.embed.create({ ...block.attrs, upload: startUpload(view, context, file) }) : block;
  });
  view.dispatch(closeHistory(view.state.tr));
  if (isInTable(view.state)) insertInTable(view, blocks, notes);
  else {
    const tr = insertBlocks(view.state.tr, blocks);
    refuseIf(listDepth(tr.doc) > listDepthMax, 'tooDeep');
    view.dispatch(tr.scrollIntoView());
  }
  tell(context, [...notes].map((note) => pasteNotes[note][pageLang()]).join(' '));
}

function insertInTable(view: EditorView, blocks: readonly Node[], notes: Set<PasteNote>): void {
  const pictures = blocks.filter((block) => block.isAtom);
  const texts = blocks.filter((block) => !block.isAtom);
  const isCells = texts.length === 1 && texts[0]?.type === nodes.table;
  const slice = new Slice(Fragment.from(isCells ? texts : cellLines(texts).map(paragraphOf)), 1, 1);
  notes.delete('header');
  if (!isCells && texts.some((block) => !block.isTextblock)) notes.add('cellLines');
  if (texts.length > 0 && !pasteCells(view, new ClipboardEvent('paste'), slice))
    view.dispatch(view.state.tr.replaceSelection(slice));
  if (pictures.length > 0) notes.add('picturesMoved');
  view.dispatch(insertBlocks(view.state.tr, pictures).scrollIntoView());
}

function insertFiles(view: EditorView, context: EditorContext, files: readonly File[]): void {
  // The server judges a file whose type the browser does not know.
  const isPicture = ({ type, name }: File): boolean =>
    type.startsWith('image/') || (type === '' && !/\.(docx?|odt)$/i.test(name));
  if (context.syntax === 1) {
    tell(context, pasteNotes.noPictures[pageLang()], 'error');
    return;
  }
  insertPictures(view, context, files.filter(isPicture));
  for (const file of files) if (!isPicture(file)) void importDocx(view, context, file);
}

export function insertPictures(view: EditorView, context: EditorContext, chosen: readonly File[]): void {
  if (!chosen.every((file) => fits(context, file, context.imageBytes))) return;
  const files = new Map(chosen.map((file) => [nodes.embed.create(), file]));
  insert(view, context, { blocks: [...files.keys()], notes: new Set(), files });
}

export async function importDocx(view: EditorView, context: EditorContext, file: File): Promise<void> {
  if (!fits(context, file, docxBytesMax)) return;
  tell(context, words().reading);
  const converted = await convertDocx({ file, imageBytes: context.imageBytes });
  if (view.isDestroyed) return;
  if ('refusal' in converted) {
    tell(context, converted.refusal[pageLang()], 'error');
    return;
  }
  explainingRefusal(context, () => {
    const files = new Map<Node, Blob>();
    const blocks = readBlocks(converted.text, 2).map((block) => {
      const picture = block.isAtom && converted.files[Number(block.attrs['id'])];
      if (!picture) return block;
      const slot = nodes.embed.create({ ...block.attrs, id: '' });
      files.set(slot, picture);
      return slot;
    });
    const before = view.state;
    insert(view, context, { blocks, notes: new Set(), files });
    announce(`${words().imported} ${describeChange(before, view.state)}`);
    for (const notice of converted.notices) alsoTell(context, notice[pageLang()], 'lasting');
  });
}
