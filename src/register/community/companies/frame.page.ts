import type { ComponentChildren } from 'preact';
import type { CompanyVisit } from './company.rules.ts';

/** Draws a tab of /mon-entreprise. The `company` module has it, and `app/` passes it in. */
export type CompanyFrame = (
  visit: CompanyVisit,
  options: { readonly title: string; readonly body: ComponentChildren },
) => Promise<Response>;
