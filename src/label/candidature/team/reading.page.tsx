import { addressIn, inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { blockNotes } from '../../model/block-notes.rules.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import { findCandidature } from '../candidatures/queries.ts';
import { draftPicture } from '../dossier/embeds/pictures.page.ts';
import { FrozenGovernance } from '../dossier/governance/governance.component.tsx';
import { VersionLabelAndRules } from '../dossier/governance/label-request.component.tsx';
import { FrozenAnswers, FrozenSupport } from '../filing/deposit-content.component.tsx';
import { DossierOverview } from '../filing/overview.component.tsx';
import { FrozenPlan } from '../filing/plan.component.tsx';
import { readFiling } from '../filing/queries.ts';
import { teamWords } from './messages.ts';
import { openReading } from './reading-links.actions.ts';
import { openReadingLink } from './reading-links.queries.ts';

// A personal link is a secret in an address: no cache keeps it, no index lists it, no other site receives it.
const headers = {
  'cache-control': 'private, no-store',
  'x-robots-tag': 'noindex',
};

/** The public address of a reading link. */
export function readingAddress(visit: Visit, secret: string): string {
  return visit.site.publicUrl + addressIn(visit.lang, `/lectures/${secret}`);
}

/** GET /lectures/:token: the draft as it is now, for a guest who only reads. An unknown, closed or expired link all say the same. */
export const showReading: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(teamWords, lang);
  const secret = visit.params['token'] ?? '';
  const link = await openReadingLink(ctx, secret);
  if (link === null) {
    const body = (
      <div class="empty">
        <h1>{w.gone}</h1>
        <p>{w.goneHint}</p>
      </div>
    );
    return page(visit, { title: w.gone, status: 404, headers, body });
  }
  if (link.state === 'waiting') await openReading(ctx, link.id, link.candidatureId);
  const candidature = present(await findCandidature(ctx, link.slug), 'a lent draft exists');
  const { toFreeze } = await readFiling(ctx, candidature);
  const content = frozenPart(toFreeze);
  const shared = {
    visit,
    slug: link.slug,
    content,
    reader: 'guest',
    notes: blockNotes(content, lang),
  } as const;
  return page(visit, {
    title: w.reading,
    headers,
    heading: {
      kicker: w.reading,
      text: candidature.title[lang],
      lead: w.readingLead(formatInstant(link.expiresAt, lang)),
    },
    body: (
      <>
        <DossierOverview {...shared} images={`/lectures/${secret}/images`} />
        <FrozenPlan {...shared} images={`/lectures/${secret}/images`} />
        <VersionLabelAndRules lang={lang} call={candidature.call.content} content={content} />
        <FrozenAnswers {...shared} images={`/lectures/${secret}/images`} call={candidature.call.content} />
        <FrozenSupport {...shared} />
        <FrozenGovernance visit={visit} content={content.governance} />
      </>
    ),
  });
};

export const showReadingPicture: Screen = async (visit) => {
  const link = found(await openReadingLink(visit.ctx, visit.params['token'] ?? ''));
  return draftPicture(visit, found(await findCandidature(visit.ctx, link.slug)), 'guest');
};
