import type { VNode } from 'preact';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { LegalSettings } from '../core/legal.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { legalWords, missingWords } from './messages.ts';
import { pursuedPurposes } from './queries.ts';
import { type LegalPage, mailtoOf, missingFactPaths, missingFacts } from './rules.ts';

export interface LegalProps {
  readonly visit: Visit;
  readonly legal: LegalSettings;
}

export function MailLink({ email }: { readonly email: string }): VNode {
  return <a href={mailtoOf(email)}>{email}</a>;
}

/** Stands in for contact details that were not entered. No account's or letterhead's address does: those may be private. */
export function NoContact({ visit }: { readonly visit: Visit }): VNode {
  return (
    <p>
      <a href={visit.href('/mentions-legales')}>{legalWords.seeLegalNotice[visit.lang]}</a>
    </p>
  );
}

export function administers({ viewer }: Visit): boolean {
  return mayWithAny(viewer, sitePermissions, 'settings.edit');
}

/** Tells an administrator what the page lacks, with a link to each form. */
export function MissingFacts({
  visit,
  legal,
  page,
}: LegalProps & { readonly page?: LegalPage }): VNode | null {
  const missing = administers(visit) ? missingFacts(legal, pursuedPurposes(visit.ctx), page) : [];
  if (missing.length === 0) return null;
  return (
    <Notice kind="warning" title={legalWords.missing[visit.lang]}>
      <ul>
        {missing.map((fact) => (
          <li key={fact}>
            <a href={visit.href(missingFactPaths[fact])}>{missingWords[fact][visit.lang]}</a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
