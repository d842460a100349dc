import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { TextField } from '#kit/forms/fields.tsx';
import { download } from '#kit/http/answers.ts';
import { untouched } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { deliberationPermissions } from '../core/permissions.ts';
import { actsObject } from '../deliberations/identifiers.rules.ts';
import { deliberationWords } from '../deliberations/messages.ts';
import { readDeliberation } from '../deliberations/queries.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { actesWords } from '../publication/actes.messages.ts';
import { type ActesContent, readActesContent, readActesSettings } from '../publication/actes.queries.ts';
import {
  type ActesRefusal,
  actesArchivePath,
  actesRefusalWords,
  actesXml,
  askedTransmission,
  isUsualAnnex,
  type Transmission,
} from '../publication/actes.rules.ts';
import { exportWords } from './messages.ts';

/** GET /conseil/deliberations/:slug/actes: the message ready to take, or every reason why it is not. */
export const showActes: Screen = async (visit) => {
  const own = await ownAct(visit, visit.params['slug'] ?? '');
  const { act, given } = own;
  const w = inLang(exportWords, visit.lang);
  const settings = inLang(actesWords, visit.lang);
  const fields = { state: untouched, sentences: {} };
  return page(visit, {
    title: w.actesTitle,
    crumbs: [
      { path: '/conseil', label: w.council },
      { path: '/conseil/deliberations', label: w.deliberations },
      { path: `/conseil/deliberations/${act.slug}`, label: act.title[visit.lang] },
    ],
    heading: { kicker: act.title[visit.lang], lead: w.actesLead },
    body: (
      <>
        {act.standing === 'rehearsal' && <Notice kind="info" text={w.actesRehearsal} />}
        <Message visit={visit} {...own} />
        <form
          class="form"
          method="get"
          action={visit.href(`/conseil/deliberations/${act.slug}/actes`)}
          aria-label={w.prepare}
        >
          <TextField
            {...fields}
            name="departement"
            label={settings.department}
            hint={settings.departmentHint}
            maxlength={3}
            width="short"
            value={given.department}
          />
          <TextField
            {...fields}
            name="classification"
            label={settings.classification}
            hint={settings.classificationHint}
            type="date"
            width="medium"
            value={given.classificationDate}
          />
          <div class="form-actions">
            <button class="button" type="submit">
              {w.prepare}
            </button>
          </div>
        </form>
        <p class="muted">{w.actesLimits}</p>
      </>
    ),
  });
};

/** GET /conseil/deliberations/:slug.actes.xml: the message alone; « introuvable » while it cannot be one. */
export const downloadActes: Screen = async (visit) => {
  const { content, given } = await ownAct(visit, (visit.params['file'] ?? '').split('.')[0] ?? '');
  const message = actesXml(content, given);
  if (!message.ok) throw new Stop('NOT_FOUND');
  return download(message.value.bytes, message.value.name, 'application/xml');
};

function Message({ visit, act, content, given }: OwnAct & { visit: Visit }) {
  const w = inLang(exportWords, visit.lang);
  const message = actesXml(content, given);
  if (!message.ok) {
    return (
      <section aria-labelledby="message" class="notice" data-kind="warning">
        <h2 id="message">{w.actesRefused}</h2>
        <ul>
          {message.refusals.map((code) => (
            <li key={code}>{actesRefusalWords[code][visit.lang]}</li>
          ))}
        </ul>
        <Remedies visit={visit} act={act} refusals={message.refusals} />
      </section>
    );
  }
  const query = `departement=${given.department}&classification=${given.classificationDate}`;
  return (
    <section aria-labelledby="message" class="notice" data-kind="success">
      <h2 id="message">{w.actesReady}</h2>
      <p>
        <a
          class="button"
          href={visit.href(`/conseil/deliberations/${act.slug}.actes.xml?${query}`)}
          data-turbo="false"
        >
          {w.actesDownload}
        </a>
      </p>
      <p>{w.actesDocument(message.value.documentName)}</p>
      <ul>
        {content.attachments.map((piece) => {
          const { annex, notSent, toConvert } = inLang(actesWords, visit.lang);
          const left = isUsualAnnex(piece) ? notSent : toConvert;
          return <li key={piece.id}>{(content.annexes.includes(piece) ? annex : left)(piece.filename)}</li>;
        })}
      </ul>
      {act.sitting && act.assembly.openTo === 'everybody' && act.assembly.profile !== 'association' && (
        <p>
          <a
            href={visit.href(`${actesArchivePath(act.sitting.slug, [act.slug])}&${query}`)}
            data-turbo="false"
          >
            {actesWords.download[visit.lang]}
          </a>
        </p>
      )}
      {actsObject(content.object) !== content.object && <p>{w.actesCut}</p>}
    </section>
  );
}

/** Where what is missing can be entered. */
function Remedies({
  visit,
  act,
  refusals,
}: {
  visit: Visit;
  act: Deliberation;
  refusals: readonly ActesRefusal[];
}) {
  const numbering = refusals.some((code) => code.startsWith('NUMBER_') || code === 'MATTER_MISSING');
  return (
    <ul class="row">
      {numbering && (
        <li>
          <a href={visit.href(`/conseil/deliberations/${act.slug}/numero`)}>
            {deliberationWords.numberIt[visit.lang]}
          </a>
        </li>
      )}
      {refusals.includes('SIREN_MISSING') && (
        <li>
          <a href={visit.href('/conseil/siret')}>{exportWords.enterSiret[visit.lang]}</a>
        </li>
      )}
    </ul>
  );
}

interface OwnAct {
  readonly act: Deliberation;
  readonly content: ActesContent;
  readonly given: Transmission;
}

/** For the secretariat of that assembly; of another organisation, or absent, it is « introuvable ». */
async function ownAct({ ctx, viewer, url }: Visit, slug: string): Promise<OwnAct> {
  const act = found(await readDeliberation(ctx, slug));
  if (!may(viewer, deliberationPermissions, 'deliberation.transmit', act.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const given = askedTransmission(url.searchParams, await readActesSettings(ctx.db, act.assembly.id));
  return { act, content: await readActesContent(ctx.db, act), given };
}
