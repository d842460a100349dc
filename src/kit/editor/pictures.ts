// Sends pictures to the page's own address, one after the other.
import type { EditorView } from 'prosemirror-view';
import { formatBytes } from '../base/numbers.ts';
import { holdButtons, pageLang, postInBackground } from '../forms/background.island.ts';
import { alsoTell, type EditorContext, tell } from './context.ts';
import { words } from './dom.ts';
import { positionsOf } from './insert.ts';

const timeoutMs = 120_000;

let lastUpload = 0;
let queue = Promise.resolve(true);
const waiting = new Set<number>();

export function isUploading(upload: number): boolean {
  return waiting.has(upload);
}

/** Says so when it does not. */
export function fits(context: EditorContext, { size }: Blob, bytesMax: number): boolean {
  if (size <= bytesMax) return true;
  tell(
    context,
    words().fileTooLarge(formatBytes(size, pageLang()), formatBytes(bytesMax, pageLang())),
    'error',
  );
  return false;
}

/** Gives the `upload` attribute of the picture that awaits this file. The caller sets it at once. */
export function startUpload(view: EditorView, context: EditorContext, file: Blob): number {
  lastUpload += 1;
  const upload = lastUpload;
  const places = (): number[] =>
    view.isDestroyed ? [] : positionsOf(view.state.doc, ({ attrs }) => attrs['upload'] === upload);
  waiting.add(upload);
  queue = queue.then(async () => {
    const id = places().length > 0 ? await send(context, file) : null;
    waiting.delete(upload);
    const tr = view.state.tr.setMeta('addToHistory', false);
    for (const at of places()) {
      tr.setNodeAttribute(at, 'upload', 0);
      if (id) tr.setNodeAttribute(at, 'id', id);
    }
    if (tr.docChanged) view.dispatch(tr);
    return id !== null || !tr.docChanged;
  });
  if (context.field.form) holdButtons(context.field.form, queue);
  return upload;
}

async function send(context: EditorContext, file: Blob): Promise<string | null> {
  if (!context.images || !fits(context, file, context.imageBytes)) return null;
  const body = new FormData();
  body.append('file', file, file instanceof File ? file.name : file.type.replace('/', '.'));
  const outcome = await postInBackground<{ id: string }>(context.images, body, {
    signal: AbortSignal.timeout(timeoutMs),
  });
  if (outcome.ok) return outcome.answer.id;
  alsoTell(context, outcome.message, 'error');
  return null;
}
