// The editor's keys, and the rules that keep its document storable.
import { baseKeymap, chainCommands, splitBlock, toggleMark } from 'prosemirror-commands';
import { gapCursor } from 'prosemirror-gapcursor';
import { history, redo, undo } from 'prosemirror-history';
import { inputRules, textblockTypeInputRule, undoInputRule, wrappingInputRule } from 'prosemirror-inputrules';
import { keymap } from 'prosemirror-keymap';
import type { Node } from 'prosemirror-model';
import { liftListItem, sinkListItem, splitListItem } from 'prosemirror-schema-list';
import {
  type Command,
  type EditorState,
  NodeSelection,
  Plugin,
  TextSelection,
  type Transaction,
} from 'prosemirror-state';
import { addRow, goToNextCell, isInTable, selectedRect, TableMap, tableEditing } from 'prosemirror-tables';
import { listDepthMax } from '../formats/markdown.ts';
import { columnsMax } from '../formats/rich-table.ts';
import { breakLine } from './commands.ts';
import { needsLastParagraph } from './read-text.ts';
import { listDepth, marks, nodes, paragraphOf } from './schema.ts';

function when(test: (state: EditorState) => boolean, command: Command): Command {
  return (state, dispatch, view) => test(state) && command(state, dispatch, view);
}

/** A list and its item each take one level, and the paragraph one more. */
const listLevel = ({ selection }: EditorState): number => (selection.$from.depth - 1) / 2;

function isAtItemStart({ selection: { $from, empty } }: EditorState): boolean {
  return empty && $from.depth > 1 && $from.parentOffset === 0 && $from.index(-1) === 0;
}

export const indent = when((state) => listLevel(state) < listDepthMax, sinkListItem(nodes.item));
export const outdent = liftListItem(nodes.item);

const goToNewRow: Command = (state, dispatch, view) => {
  const rect = selectedRect(state);
  dispatch?.(addRow(state.tr, rect, rect.map.height));
  return goToNextCell(1)(view?.state ?? state, dispatch);
};

/** Tab leaves the editor wherever it has nothing to do. In a table, Escape does. */
const keys: Record<string, Command> = {
  'Mod-b': toggleMark(marks.bold),
  'Mod-i': toggleMark(marks.italic),
  'Mod-z': chainCommands(undoInputRule, undo),
  'Mod-y': redo,
  'Mod-Shift-z': redo,
  Enter: chainCommands(when(isInTable, splitBlock), splitListItem(nodes.item)),
  'Shift-Enter': chainCommands(breakLine, splitBlock),
  Backspace: chainCommands(undoInputRule, when(isAtItemStart, outdent)),
  Tab: chainCommands(goToNextCell(1), when(isInTable, goToNewRow), when(isAtItemStart, indent)),
  'Shift-Tab': chainCommands(
    goToNextCell(-1),
    when((state) => isAtItemStart(state) && listLevel(state) > 1, outdent),
  ),
};

/** None on `-` or `+`, which may be the sign of a figure. */
const shortcuts = [
  wrappingInputRule(/^[*•] $/, nodes.bullets),
  wrappingInputRule(/^1[.)] $/, nodes.numbers),
  textblockTypeInputRule(/^(##?) $/, nodes.heading, ([, signs]) => ({ level: signs?.length })),
];

function isStorable(doc: Node): boolean {
  const isTooWide = (block: Node): boolean =>
    block.type === nodes.table && TableMap.get(block).width > columnsMax;
  return listDepth(doc) <= listDepthMax && !doc.children.some(isTooWide);
}

/** Only a table's first row can be its header, whatever rows were added or pasted. */
function setCellTypes(tr: Transaction, table: Node, start: number): void {
  table.forEach((row, rowOffset, y) => {
    const type = y === 0 && table.attrs['hasHeader'] ? nodes.table_header : nodes.table_cell;
    row.forEach((cell, offset) => {
      if (cell.type !== type) tr.setNodeMarkup(start + rowOffset + offset + 2, type, cell.attrs);
    });
  });
}

const storable = new Plugin({
  filterTransaction: (tr) => !tr.docChanged || isStorable(tr.doc) || !isStorable(tr.before),
  appendTransaction: (_, before, { doc, tr }) => {
    if (before.doc === doc) return null;
    doc.forEach((block, at) => {
      if (block.type === nodes.table) setCellTypes(tr, block, at);
    });
    if (needsLastParagraph(doc.lastChild)) tr.insert(doc.content.size, paragraphOf());
    return tr.docChanged ? tr : null;
  },
});

function afterSelectedBlock({ selection, tr, doc }: EditorState): Transaction | null {
  if (!(selection instanceof NodeSelection) || selection.node.type !== nodes.embed) return null;
  const { to } = selection;
  if (!doc.nodeAt(to)?.eq(paragraphOf())) tr.insert(to, paragraphOf());
  return tr.setSelection(TextSelection.create(tr.doc, to + 1));
}

/** An arrow selects a picture or a data block on its way. A letter typed then goes after it, and does not replace it. */
const typingAfterBlock = new Plugin({
  props: {
    handleTextInput: (view, _from, _to, text) => {
      const moved = afterSelectedBlock(view.state);
      if (moved) view.dispatch(moved.insertText(text).scrollIntoView());
      return moved !== null;
    },
    handleDOMEvents: {
      // A dead key or an input method replaces the selection before any text arrives.
      compositionstart: (view) => {
        const moved = afterSelectedBlock(view.state);
        if (moved) view.dispatch(moved);
        return false;
      },
    },
  },
});

export function editingPlugins(): Plugin[] {
  return [
    typingAfterBlock,
    inputRules({ rules: shortcuts }),
    keymap(keys),
    gapCursor(),
    tableEditing(),
    keymap(baseKeymap),
    history(),
    storable,
  ];
}
