// What the toolbar offers.
import { toggleMark } from 'prosemirror-commands';
import { redo, undo } from 'prosemirror-history';
import type { Command, EditorState } from 'prosemirror-state';
import {
  addColumnAfter,
  addColumnBefore,
  addRowAfter,
  addRowBefore,
  deleteColumn,
  deleteRow,
  deleteTable,
  mergeCells,
  splitCell,
} from 'prosemirror-tables';
import type { EditorView } from 'prosemirror-view';
import { pictureAccept } from '../files/photo-upload.ts';
import {
  currentList,
  hasHeader,
  hasMark,
  insertTable,
  isHeading,
  mergeWithNext,
  toggleHeader,
  toggleHeading,
  toggleList,
} from './commands.ts';
import type { EditorContext } from './context.ts';
import { chooseFile, words } from './dom.ts';
import { insertBlocks, positionsOf } from './insert.ts';
import { askLink } from './link-box.ts';
import { importDocx, insertPictures } from './paste.ts';
import { indent, outdent } from './plugins.ts';
import { marks, nodes } from './schema.ts';

export interface Action {
  readonly label: string;
  readonly run: Command;
  readonly isOn?: (state: EditorState) => boolean;
}

export type Tool = (Action | { readonly label: string; readonly menu: readonly Action[] }) & {
  /** An SVG path in a square of 16. */
  readonly icon: string;
  readonly showsLabel?: boolean;
};

const icons = {
  heading: 'M1.5 3v10M8 3v10M1.5 8H8M11.5 8.5l2-1.5v6',
  subheading: 'M1.5 5v8M7.5 5v8M1.5 9h6M11 8.2c1-2 5-.8 2.7 1.8L11 13h3.7',
  bold: 'M4 2.5h4.5a2.6 2.6 0 010 5.2H4h5.2a2.9 2.9 0 010 5.8H4zM5 3v10',
  italic: 'M7 2.5h6M3 13.5h6M10 2.5l-4 11',
  link: 'M6 10l4-4M7 4l1.3-1.3a3.5 3.5 0 015 5L12 9M9 12l-1.3 1.3a3.5 3.5 0 01-5-5L4 7',
  bullets: 'M6 3.5h8M6 8h8M6 12.5h8M2 3.5h.6M2 8h.6M2 12.5h.6',
  numbers: 'M7 3.5h7M7 8h7M7 12.5h7M1.8 2.8L3 2v4.5M1.5 10c1-1.3 3.3-.3 1.8 1.5L1.5 13.8h2.7',
  outdent: 'M2 2.5h12M8 6.2h6M8 9.8h6M2 13.5h12M4.5 6l-2 2 2 2',
  indent: 'M2 2.5h12M8 6.2h6M8 9.8h6M2 13.5h12M2.5 6l2 2-2 2',
  undo: 'M5.5 3L2.5 6l3 3M2.5 6H10a3.5 3.5 0 010 7H7',
  redo: 'M10.5 3l3 3-3 3M13.5 6H6a3.5 3.5 0 000 7h3',
  table: 'M2 2.5h12v11H2zM2 6.2h12M2 9.8h12M6.5 2.5v11',
  picture: 'M2 2.5h12v11H2zM2 11.5l4-4 6 6M10.5 6h.6',
  data: 'M2 2v12h12M5.5 11V8M9 11V3.5M12.5 11V6',
  docx: 'M3 1.5h6.5L13 5v9.5H3zM5.3 7.5l1.2 4L8 8.5l1.5 3 1.2-4',
} as const;

/** A command that is always available, and needs the view. */
function always(action: (view: EditorView) => void): Command {
  return (_, dispatch, view) => {
    if (dispatch && view) action(view);
    return true;
  };
}

function tool(name: keyof typeof icons, run: Command, isOn?: Action['isOn']): Tool {
  return { label: words()[name], icon: icons[name], run, isOn };
}

export function toolGroups(context: EditorContext): Tool[][] {
  const list = (name: 'bullets' | 'numbers'): Tool =>
    tool(name, toggleList(nodes[name]), (state) => currentList(state)?.node.type === nodes[name]);
  const mark = (name: 'bold' | 'italic'): Tool =>
    tool(name, toggleMark(marks[name]), (state) => hasMark(state, marks[name]));
  return [
    [
      tool('heading', toggleHeading(1), (state) => isHeading(state, 1)),
      tool('subheading', toggleHeading(2), (state) => isHeading(state, 2)),
    ],
    [
      mark('bold'),
      mark('italic'),
      tool(
        'link',
        always((view) => askLink(view, context)),
      ),
    ],
    [list('bullets'), list('numbers'), tool('outdent', outdent), tool('indent', indent)],
    ...(context.syntax === 2 ? [insertionTools(context)] : []),
    [tool('undo', undo), tool('redo', redo)],
  ];
}

function insertionTools(context: EditorContext): Tool[] {
  const w = words();
  const picture = always((view) => chooseFile(pictureAccept, (file) => addPicture(view, context, file)));
  const docx = always((view) => chooseFile('.docx', (file) => void importDocx(view, context, file)));
  const blocks = context.blocks.map(({ id, label, caption = label }) => ({
    label,
    run: always((view) => {
      const block = nodes.embed.create({ kind: 'block', id, label: caption });
      view.dispatch(insertBlocks(view.state.tr, [block]).scrollIntoView());
    }),
  }));
  return [
    { label: w.table, icon: icons.table, showsLabel: true, menu: tableActions() },
    ...(context.images ? [{ ...tool('picture', picture), showsLabel: true }] : []),
    ...(blocks.length > 0 ? [{ label: w.data, icon: icons.data, showsLabel: true, menu: blocks }] : []),
    { ...tool('docx', docx), showsLabel: true },
  ];
}

/** Then asks for its description. */
function addPicture(view: EditorView, context: EditorContext, file: File): void {
  const before = view.state.doc.children;
  insertPictures(view, context, [file]);
  const [at] = positionsOf(view.state.doc, (block) => block.isAtom && !before.includes(block));
  const shown = at === undefined ? null : view.nodeDOM(at);
  if (shown instanceof Element) shown.querySelector('input')?.focus();
}

function tableActions(): Action[] {
  const w = words();
  return [
    { label: w.insertTable, run: insertTable },
    { label: w.rowAfter, run: addRowAfter },
    { label: w.rowBefore, run: addRowBefore },
    { label: w.columnAfter, run: addColumnAfter },
    { label: w.columnBefore, run: addColumnBefore },
    { label: w.header, run: toggleHeader, isOn: hasHeader },
    { label: w.merge, run: mergeCells },
    { label: w.mergeRight, run: mergeWithNext('horiz') },
    { label: w.mergeDown, run: mergeWithNext('vert') },
    { label: w.split, run: splitCell },
    { label: w.deleteRow, run: deleteRow },
    { label: w.deleteColumn, run: deleteColumn },
    { label: w.deleteTable, run: deleteTable },
  ];
}
