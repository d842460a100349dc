import { Corrections } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { addressOf, sittingCrumbs, sittingOf } from '../sittings/request.page.ts';
import { minutesOf } from './build.rules.ts';
import { CorrectionsNotice } from './corrections.component.tsx';
import { MinutesAdopted, MinutesDesk, MinutesSignatures } from './desk.page.tsx';
import { DocumentBlocks } from './document-blocks.component.tsx';
import { settlingForm, signatureForm } from './forms.page.ts';
import { readFullRecord } from './full-record.queries.ts';
import { minutesStates, recordWords } from './messages.ts';
import { findMinutes, findSettled, type MinutesFound } from './queries.ts';
import { checkDemoAccess, mayKeep } from './request.page.ts';
import type { MinutesText } from './text.rules.ts';
import { writeUpForm } from './write-up.page.ts';

/** GET /conseil/seances/:slug/proces-verbal: the desk's draft; for everybody else the published minutes, or nothing. */
export async function showMinutes(from: Visit): Promise<Response> {
  const sitting = await sittingOf(from);
  // A refused act is shown on the page of the minutes: its links lead there, not to the address of the act.
  const visit = { ...from, path: addressOf(sitting, '/proces-verbal') };
  const found = await findMinutes(visit.ctx, sitting);
  const keeps = mayKeep(visit, sitting, 'minutes.read');
  if (!keeps && found.state !== 'published') throw new Stop('NOT_FOUND');
  if (found.state !== 'published') await checkDemoAccess(visit, sitting);
  const w = inLang(recordWords, visit.lang);
  const settled = await adoptedText(visit, found);
  const title = settled?.[visit.lang].title ?? w.draftMinutes;
  const frozenAt = found.life.versions.at(-1)?.frozenAt;
  const later = sitting.corrections?.filter((one) => frozenAt !== undefined && one.at >= frozenAt);
  const corrections = settled === null ? [] : await correctionsOn(visit.ctx, visit.path);
  const record = keeps && settled === null ? await readFullRecord(visit.ctx.db, found.record) : null;
  return page(visit, {
    title,
    crumbs: sittingCrumbs(visit, sitting),
    heading: { kicker: sitting.assembly.name, lead: minutesStates[found.state][visit.lang] },
    body: (
      <>
        <CorrectionsNotice visit={visit} sittingSlug={sitting.slug} corrections={later} says="notIncluded" />
        {settled === null ? null : <Files visit={visit} slug={sitting.slug} />}
        {settled && <MinutesAdopted visit={visit} found={found} text={settled[visit.lang]} />}
        <Corrections visit={visit} corrections={corrections} mayEdit={keeps} />
        {keeps && <MinutesSignatures visit={visit} found={found} />}
        {keeps && (
          <MinutesDesk visit={visit} found={found} draft={record && { record, minutes: minutesOf(record) }} />
        )}
        {settled !== null && <Sheet text={settled[visit.lang]} title={w.minutes} />}
        <p>
          <a href={visit.href(addressOf(sitting))}>{w.back}</a>
        </p>
      </>
    ),
  });
}

/** The text that was adopted; null before the adoption. */
async function adoptedText(
  visit: Visit,
  { life, record }: MinutesFound,
): Promise<Readonly<Record<'fr' | 'en', MinutesText>> | null> {
  if (life.adoption === null) return null;
  const text = await findSettled(visit.ctx, record.sitting.id, life.adoption.version);
  return present(text, 'an adopted version was settled');
}

function Files({ visit, slug }: { visit: Visit; slug: string }) {
  const w = inLang(recordWords, visit.lang);
  const base = `/conseil/seances/${slug}/proces-verbal`;
  return (
    <div class="row no-print">
      <a class="button" href={visit.href(`${base}.pdf`)}>
        {w.pdf}
      </a>
      <a class="button" data-kind="secondary" href={visit.href(`${base}.rtf`)}>
        {w.rtf}
      </a>
    </div>
  );
}

function Sheet({ text, title }: { text: MinutesText; title: string }) {
  return (
    <article aria-label={title}>
      <h2>{text.title}</h2>
      <p class="muted">{text.subtitle}</p>
      <DocumentBlocks blocks={text.blocks} />
    </article>
  );
}

/** POST …/proces-verbal: saves what the secretary wrote. */
export const postWriteUp: Screen = writeUpForm.postOn(showMinutes);

/** POST …/proces-verbal/projet: settles the draft, or says everything that stands against it. */
export const postSettling: Screen = settlingForm.postOn(showMinutes);

/** POST …/proces-verbal/signatures: records the signatures. */
export const postSignature: Screen = signatureForm.postOn(showMinutes);
