import { inLang } from '#kit/base/i18n.ts';
import { download, jsonText } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { accountWords } from '../account/messages.ts';
import { hasUnconfirmedAddress } from '../core/unconfirmed.queries.ts';
import { copiedLinkWords } from '../mandates/copied-link.messages.ts';
import { type PersonalData, readPersonalData } from './export.queries.ts';
import { keptReasons, kindNames } from './kinds.messages.ts';
import { privacyWords } from './messages.ts';
import { ErasureNotice, RetentionNotice } from './notice.component.tsx';
import { findRetention } from './retention.queries.ts';
import { findSubject, groundsForName } from './subject.queries.ts';

/** GET /mon-compte/donnees */
export const showOwnData: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(privacyWords, lang);
  const grounds = await groundsForName(ctx, visit.viewer.personId);
  const retention = await findRetention(ctx);
  return page(visit, {
    title: accountWords.ownData[lang],
    crumbs: [{ path: '/mon-compte', label: accountWords.title[lang] }],
    heading: { lead: w.ownLead },
    actions: [
      <a
        key="export"
        class="button"
        href={visit.href('/mon-compte/donnees/export')}
        download
        data-turbo="false"
      >
        {w.download}
      </a>,
    ],
    body: (
      <>
        <div class="prose">
          <p>{w.ownExportHint}</p>
          <p>
            {w.askErasure} <a href={visit.href('/mentions-legales')}>{w.legalNotice}</a>.
          </p>
        </div>
        <ErasureNotice lang={lang} grounds={grounds} />
        <RetentionNotice lang={lang} retention={retention} />
      </>
    ),
  });
};

/** GET /mon-compte/donnees/export */
export const downloadOwnData: Screen = async (visit) => {
  if (await hasUnconfirmedAddress(visit.ctx, visit.viewer.personId))
    throw new Stop('FORBIDDEN', copiedLinkWords.unconfirmed);
  const subject = found(await findSubject(visit.ctx, found(visit.viewer.personId), false));
  return personalDataFile(visit, await readPersonalData(visit.ctx, subject, 'self'));
};

export function personalDataFile(
  { ctx, lang, site }: Visit,
  { person, records, journal }: PersonalData,
): Response {
  const reasons: Partial<Record<string, Record<typeof lang, string>>> = keptReasons;
  const file = {
    source: site.publicUrl,
    exportedAt: ctx.now(),
    note: privacyWords.exportNote[lang],
    person,
    records: records.map((one) => ({
      about: kindNames[one.kind][lang],
      keptAfterErasure: reasons[one.kind]?.[lang] ?? null,
      ...one,
    })),
    journal,
  };
  const name = lang === 'fr' ? 'donnees-personnelles.json' : 'personal-data.json';
  const response = download(jsonText(file), name, 'application/json; charset=utf-8');
  response.headers.set('cache-control', 'private, no-store');
  return response;
}
