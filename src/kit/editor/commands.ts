// The commands that ProseMirror's packages lack.
import { setBlockType } from 'prosemirror-commands';
import type { MarkType, Node, NodeType } from 'prosemirror-model';
import { liftListItem, wrapInList } from 'prosemirror-schema-list';
import { AllSelection, type Command, type EditorState, Selection, TextSelection } from 'prosemirror-state';
import { CellSelection, isInTable, mergeCells, nextCell, selectionCell } from 'prosemirror-tables';
import { insertBlocks, positionsOf } from './insert.ts';
import { tableOf } from './read-text.ts';
import { isList, nodes } from './schema.ts';

export function hasMark({ selection, storedMarks, doc }: EditorState, type: MarkType): boolean {
  if (selection.empty) return Boolean(type.isInSet(storedMarks ?? selection.$from.marks()));
  return doc.rangeHasMark(selection.from, selection.to, type);
}

/** After Ctrl+A the selection is in no block, and the commands on blocks would see none. */
function inText(state: EditorState): EditorState {
  const { selection, tr } = state;
  if (!(selection instanceof AllSelection)) return state;
  return state.apply(tr.setSelection(TextSelection.between(selection.$from, selection.$to)));
}

export function isHeading(state: EditorState, level: number): boolean {
  return inText(state).selection.$from.parent.hasMarkup(nodes.heading, { level });
}

export function toggleHeading(level: number): Command {
  return (state, dispatch) =>
    (isHeading(state, level) ? setBlockType(nodes.paragraph) : setBlockType(nodes.heading, { level }))(
      state,
      dispatch,
    );
}

export function currentList(state: EditorState): { node: Node; at: number } | null {
  const { $from, $to } = inText(state).selection;
  const range = $from.blockRange($to, isList);
  return range && { node: range.parent, at: $from.before(range.depth) };
}

export function toggleList(type: NodeType): Command {
  return (state, dispatch) => {
    if (isInTable(state)) return false;
    const list = currentList(state);
    if (!list) return wrapInList(type)(inText(state), dispatch);
    if (list.node.type === type) return liftListItem(nodes.item)(inText(state), dispatch);
    dispatch?.(state.tr.setNodeMarkup(list.at, type));
    return true;
  };
}

export const breakLine: Command = (state, dispatch) => {
  if (state.selection.$from.parent.type !== nodes.paragraph) return false;
  dispatch?.(state.tr.replaceSelectionWith(nodes.lineBreak.create()).scrollIntoView());
  return true;
};

export const insertTable: Command = (state, dispatch) => {
  if (isInTable(state)) return false;
  if (!dispatch) return true;
  const row = Array(3).fill({ text: '', colspan: 1, rowspan: 1 });
  const tr = insertBlocks(state.tr, [tableOf({ hasHeader: true, rows: [row, row, row] })]);
  const at = positionsOf(tr.doc, ({ type }) => type === nodes.table).findLast(
    (one) => one < tr.selection.from,
  );
  dispatch(tr.setSelection(Selection.near(tr.doc.resolve(at ?? 0))).scrollIntoView());
  return true;
};

export function hasHeader(state: EditorState): boolean {
  return isInTable(state) && state.selection.$head.node(1).attrs['hasHeader'];
}

export const toggleHeader: Command = (state, dispatch) => {
  if (!isInTable(state)) return false;
  dispatch?.(state.tr.setNodeAttribute(state.selection.$head.before(1), 'hasHeader', !hasHeader(state)));
  return true;
};

/** Several cells cannot be selected with a finger. */
export function mergeWithNext(axis: 'horiz' | 'vert'): Command {
  return (state, dispatch) => {
    if (!isInTable(state) || mergeCells(state)) return false;
    const cell = selectionCell(state);
    const next = nextCell(cell, axis, 1);
    return (
      next !== null && mergeCells(state.apply(state.tr.setSelection(new CellSelection(cell, next))), dispatch)
    );
  };
}
