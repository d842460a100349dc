import type { Form } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';

/** The texts of each upload, for a form that is loaded again to be revised. Null until the upload is read. */
export const uploadedForms = new WeakMap<Request, Form | null>();

/** What was posted, for a form's `load`. Null for a GET, and for an upload that is not read yet. */
export async function postedForm(visit: Visit): Promise<Form | null> {
  if (visit.request.method !== 'POST') return null;
  const uploaded = uploadedForms.get(visit.request);
  return uploaded === undefined ? visit.form() : uploaded;
}
