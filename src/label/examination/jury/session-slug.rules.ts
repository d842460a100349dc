import { slugOf } from '#kit/base/slug-of.ts';
import { withoutMarks } from '#kit/base/text.ts';

/** Addresses under `/jury` that are pages of their own. */
const taken = new Set(['experts']);

/** The address of a session from its title: ASCII, lower case, hyphens, at most 80 characters, never that of another page. */
export function sessionSlug(title: string): string {
  if (!/[a-z0-9œ]/i.test(withoutMarks(title))) return 'seance';
  const slug = slugOf(title);
  return taken.has(slug) ? `seance-${slug}` : slug;
}

/** A session among the juries that record a meeting: the kind in its address, and its subject. */
export const meetingKind = 'label';
export const sessionSubject = (id: string): string => `label/session/${id}`;

/** The committee's briefing: the office's whole copy, or a member's own. */
export function briefingPath(slug: string, reader: 'office' | 'member'): string {
  return reader === 'office' ? `/jury/${slug}/synthese` : `/expertise/seances/${slug}/synthese`;
}
