import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { cohortPath, findCohort } from '#champions/public.ts';
import { keyRing } from '#journal/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { cachedLabelsOn, grantedLabels } from '#label/public.ts';
import { holderOf } from '#register/public.ts';
import { textIn } from '../format/credential.rules.ts';
import { phaseNames } from '../verifier/messages.ts';
import { checkPath, cohortHolder, filePath, holderPath, readHolder } from './addresses.rules.ts';
import { badgeSize } from './badge.component.tsx';
import { championPage, findChampion } from './champion.page.tsx';
import { words } from './messages.ts';
import { presentHolderName } from './present-name.queries.ts';
import { checkHere, credentialsOf, type Issued } from './queries.ts';
import { ReportView } from './report.component.tsx';

/** The holder that the address names, followed through a merge of duplicates but not to a buyer. A company that left the register has no page. */
export async function askedHolder({ ctx, params }: Visit): Promise<string> {
  const asked = params['holder'] ?? '';
  const holder = found(readHolder(asked));
  if (holder.kind === 'label') return asked;
  return cohortHolder(holder.source, found(await holderOf(ctx, holder.actor)));
}

/** GET /attestations/:holder?numero=1: the latest credential, or the one asked for, checked now. */
export const showHolder: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(words, lang);
  const holder = await askedHolder(visit);
  if (holder !== visit.params['holder']) return redirect(visit, holderPath(holder));
  const all = await credentialsOf(ctx, holder);
  const asked = visit.url.searchParams.get('numero');
  const shown = asked === null ? all.at(-1) : found(all.find((one) => String(one.number) === asked));
  const pending = await isPending(visit, holder, all);
  if (!shown && !pending) throw new Stop('NOT_FOUND');
  const { signer } = await keyRing(ctx);
  const title = shown ? textIn(shown.credential.credentialSubject.name, lang) : w.credential;
  const alone = { earlier: [], issuer: null, statusLists: [] };
  const report = shown && (await checkHere(ctx, shown.origin, { ...alone, credential: shown.credential }));
  const notice = signer ? pending && w.pending : w.noKey;
  const proof = shown && report && (
    <>
      <ReportView report={report} lang={lang} />
      <p class="row">
        <a href={visit.href(new URL(shown.credential.credentialSubject.id).pathname)}>{w.holder}</a>
        {shown !== all.at(-1) && <a href={visit.href(holderPath(holder))}>{w.replaced}</a>}
      </p>
      {all.length > 1 && <History visit={visit} all={all} />}
      <Files visit={visit} issued={shown} />
    </>
  );
  const badge = shown && (
    <BadgeCode visit={visit} holder={holder} name={(await presentHolderName(ctx, holder)) ?? title} />
  );
  const info = notice && <Notice kind="info" text={notice} />;
  // A credential that is not valid, or that was asked for by its number, shows its verdict first.
  const champion =
    asked === null && (!report || report.verdict === 'valid') && (await findChampion(visit, holder));
  if (champion)
    return championPage(champion, {
      badge: (
        <>
          {info}
          {badge}
        </>
      ),
      proof,
    });
  return page(visit, {
    title,
    crumbs: [{ path: checkPath, label: w.title }],
    heading: {
      kicker: shown && w.number(shown.number),
      text: title,
      lead: shown && (await grantedKind(visit, shown)),
    },
    body: (
      <>
        {info}
        {proof}
        {badge}
      </>
    ),
  });
};

/** Which of its call's labels was held when the credential took effect. The signed document does not say. */
async function grantedKind({ ctx, lang }: Visit, issued: Issued): Promise<string | undefined> {
  const holder = found(readHolder(issued.holder));
  if (holder.kind !== 'label') return undefined;
  const labels = await cachedLabelsOn(ctx, civilDay(new Date(issued.credential.validFrom)));
  const label = labels.find((one) => one.slug === holder.source);
  return label?.kind && words.granted[lang]((lang === 'en' && label.kindEn) || label.kind);
}

/** Whether a credential is due and not signed yet. */
async function isPending({ ctx }: Visit, name: string, issued: readonly Issued[]): Promise<boolean> {
  const holder = found(readHolder(name));
  if (holder.kind === 'label') {
    const [label] = await grantedLabels(ctx, holder.source);
    const last = label?.grants.findLast((grant) => grant.needsCredential);
    return last !== undefined && !issued.some((one) => one.step === last.step);
  }
  const member = (await findCohort(ctx, holder.source))?.members.find((one) => one.slug === holder.actor);
  return member !== undefined && (member.joined?.number ?? 0) !== issued.at(-1)?.step;
}

function History({ visit, all }: { visit: Visit; all: readonly Issued[] }): JSX.Element {
  const { lang } = visit;
  const w = inLang(words, lang);
  const link = (one: Issued | undefined): JSX.Element | string =>
    one ? (
      <a href={visit.href(`${holderPath(one.holder)}?numero=${one.number}`)}>{w.number(one.number)}</a>
    ) : (
      '—'
    );
  const day = (instant: string | undefined): string => (instant ? formatDay(new Date(instant), lang) : '—');
  return (
    <DataTable
      caption={w.history}
      rows={all}
      columns={[
        { head: w.credential, cell: link },
        {
          head: w.states,
          cell: ({ credential: { credentialSubject: subject } }) =>
            'phase' in subject ? phaseNames[subject.phase][lang] : textIn(subject.cohort, lang),
        },
        { head: w.from, cell: (one) => day(one.credential.validFrom) },
        { head: w.until, cell: (one) => day(one.credential.validUntil) },
        {
          head: w.follows,
          cell: ({ credential }) =>
            link(all.find((one) => one.credential.id === credential.previousCredential?.id)),
        },
        { head: w.issuer, cell: (one) => new URL(one.origin).host },
      ]}
    />
  );
}

function Files({ visit, issued: { holder, number } }: { visit: Visit; issued: Issued }): JSX.Element {
  const w = inLang(words, visit.lang);
  const files = [
    [filePath(holder, number, 'lot'), w.downloadBundle],
    [filePath(holder, number, 'attestation'), w.downloadCredential],
    ['/.well-known/did.json', w.downloadIssuer],
  ];
  return (
    <section class="credential stack" aria-labelledby="files">
      <h2 id="files">{w.files}</h2>
      <p class="row">
        {files.map(([path, label]) => (
          <a key={path} class="button" data-kind="secondary" href={path} download>
            {label}
          </a>
        ))}
      </p>
      <p>{w.bundle}</p>
      <p>
        <code>totem verify --bundle lot.json --issuer did.json</code>
      </p>
    </section>
  );
}

function BadgeCode({ visit, holder, name }: { visit: Visit; holder: string; name: string }): JSX.Element {
  const w = inLang(words, visit.lang);
  const path = visit.href(holderPath(holder));
  const image = (base: string): JSX.Element => (
    <img src={`${base}${path}/badge.svg`} alt={w.badgeAlt(name)} {...badgeSize} />
  );
  const { publicUrl } = visit.site;
  return (
    <section class="no-print stack" aria-labelledby="badge">
      <h2 id="badge">{w.badge}</h2>
      <p>{image('')}</p>
      <div class="field">
        <label for="badge-code">{w.badgeCode}</label>
        <p class="field-hint" id="badge-hint">
          {w.badgeHint}
        </p>
        <textarea id="badge-code" aria-describedby="badge-hint" rows={4} readonly>
          {renderToString(<a href={publicUrl + path}>{image(publicUrl)}</a>)}
        </textarea>
      </div>
    </section>
  );
}

/** GET /attestations/cohortes/:slug */
export const showCohortHolders: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(words, lang);
  const cohort = found(await findCohort(visit.ctx, visit.params['slug'] ?? ''));
  return page(visit, {
    title: w.cohortTitle,
    crumbs: [{ path: cohortPath(cohort), label: cohort.title[lang] }],
    heading: {},
    body: (
      <>
        <PagedTable
          visit={visit}
          id="membres"
          caption={cohort.title[lang]}
          empty={w.noMember}
          rows={cohort.members}
          columns={[
            {
              head: w.company,
              cell: (one) => (
                <a href={visit.href(holderPath(cohortHolder(cohort.slug, one.slug)))}>{one.name}</a>
              ),
            },
            { head: w.track, cell: (one) => one.track.title[lang] },
          ]}
        />
      </>
    ),
  });
};
