import type { Said } from '../base/i18n.ts';
import type { Result } from '../base/result.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import { readUpload } from '../files/multipart.ts';
import { refusedInBackground } from '../forms/autosave.ts';
import { type FormRefusal, faultsOf } from '../forms/faults.ts';
import { json } from '../http/answers.ts';
import type { Visit } from '../http/visit.ts';
import { photoLimits } from './image-fields.ts';

/** Answers the editor's upload with `{id}` or `{message}`. The caller has checked who sends it. */
export async function receivePicture(
  { lang, request }: Visit,
  store: (file: IncomingFile) => Promise<Result<string, FormRefusal<string>>>,
  sentences: Readonly<Record<string, Said>>,
): Promise<Response> {
  const read = await readUpload(request, { file: photoLimits }, new URLSearchParams());
  const [file] = read.ok ? read.value.files('file') : [];
  const done = file ? await store(file).finally(() => file.discard()) : null;
  if (done?.ok) return json({ id: done.value });
  const refusals = done?.refusals ?? (read.ok ? ['FILE_TYPE_NOT_ALLOWED'] : read.refusals);
  const faults = faultsOf(refusals, sentences, { lang, fields: [], values: {} });
  return refusedInBackground(faults.map((one) => one.code).join(' '), 422);
}
