import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EditorState, NodeSelection, type Transaction } from 'prosemirror-state';
import type { EditorView } from 'prosemirror-view';
import { editingPlugins } from './plugins.ts';
import { readText } from './read-text.ts';
import { writeText } from './write-text.ts';

test('a dead key typed on a selected data block or picture writes after it', () => {
  for (const block of ['![Chiffres](block:figures)', '![Vue](image:2b3154cb44c9d324)']) {
    const doc = readText(`${block}\n\nSuite`, 2);
    const plugins = editingPlugins();
    const view = {
      state: EditorState.create({ doc, plugins, selection: NodeSelection.create(doc, 0) }),
      dispatch(tr: Transaction): void {
        view.state = view.state.apply(tr);
      },
    };
    const event = new Event('compositionstart') as CompositionEvent;
    for (const plugin of plugins)
      plugin.props.handleDOMEvents?.compositionstart?.call(plugin, view as EditorView, event);
    // The browser then replaces the selection with the composed letter.
    view.dispatch(view.state.tr.insertText('ê'));
    assert.equal(writeText(view.state.doc, 2), `${block}\n\nê\n\nSuite`);
  }
});
