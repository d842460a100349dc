import type { Form } from '../http/form.ts';

/** The texts of each upload that was read, for a form that is loaded again to be revised. */
export const uploadedForms = new WeakMap<Request, Form>();
