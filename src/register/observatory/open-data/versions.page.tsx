import { CorrectionLink, Corrections, correctionScreens } from '#evidence/parts.tsx';
import { correctionsOn, type Piece, pieceStream } from '#evidence/public.ts';
import { TotemCommand } from '#kit/api/totem-command.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { wasRefusedWith } from '#kit/forms/page-forms.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { directorySize } from '#register/actors/core/listed.queries.ts';
import { publicationPermissions } from '#register/actors/core/permissions.ts';
import { type PublishRefusal, publishRegister, withdrawVersion } from './actions.ts';
import { versionWords } from './messages.ts';
import { findVersion, lastVersion, listVersions } from './queries.ts';
import { drawRegister } from './version-files.page.ts';
import { openLicence, type PublishedVersion, printOf, versionKind, versionPath } from './versions.rules.ts';

/** The versions published, newest first. */
export function VersionTable({ visit, versions }: { visit: Visit; versions: readonly PublishedVersion[] }) {
  const { lang } = visit;
  const w = inLang(versionWords, lang);
  if (versions.length === 0) return <p>{w.noVersion}</p>;
  return (
    <DataTable
      caption={w.versionTable}
      hideCaption
      rows={versions}
      columns={[
        {
          head: w.versionColumn,
          cell: ({ number, isWithdrawn }) => (
            <a href={visit.href(versionPath(number))}>
              {(isWithdrawn ? w.withdrawnVersion : w.version)(number)}
            </a>
          ),
        },
        {
          head: w.dateColumn,
          cell: ({ at }) => <time datetime={at.toISOString()}>{formatDay(at, lang)}</time>,
        },
        { head: w.actorsColumn, cell: ({ actors }) => formatNumber(actors, lang) },
        { head: w.relationsColumn, cell: ({ relations }) => formatNumber(relations, lang) },
      ]}
    />
  );
}

const files = [
  'acteurs.csv',
  'acteurs.json',
  'acteurs.geojson',
  'acteurs.parquet',
  'acteurs.schema.json',
  'relations.csv',
  'relations.json',
  'relations.parquet',
  'relations.schema.json',
  'acteurs-lisezmoi.txt',
];

interface Publication {
  /** Set when the page offers the button without having compared the register with its last version. */
  readonly openLast: boolean;
}

/** POST /donnees/registre: publishes a version, in French as the law of the files is; or says why there is none. */
export const publication: DeclaredForm<Publication> = declareForm<
  Publication,
  Exclude<PublishRefusal['code'], 'ALREADY_DONE'>,
  string
>({
  load: async (visit) => ({ openLast: (await visit.form()).text('openLast') !== '' }),
  form: ({ lang }, { openLast }) => ({
    path: '/donnees/registre',
    hidden: openLast ? { openLast: 'oui' } : undefined,
    intro: versionWords.publishHint[lang],
    button: versionWords.publish[lang],
  }),
  act: async (visit, { openLast }, { once }) => {
    const done = await publishRegister(visit.ctx, visit.viewer, once, () => drawRegister(visit));
    if (done.ok) return ok(versionPath(done.value));
    const isUnchanged = done.refusals.some((one) => one.code === 'NOTHING_NEW');
    const last = openLast && isUnchanged ? await lastVersion(visit.ctx) : null;
    return last ? ok(`${versionPath(last.number)}?inchange=oui`) : done;
  },
  refusals: versionWords,
  next: (path) => path,
  back: () => '/donnees/registre',
});

/** Comparing builds every file, which is too much work for a page view of a larger register. */
const maxActorsCompared = 2000;

async function isKnownUnchanged(
  visit: Visit,
  actors: number,
  last: PublishedVersion | undefined,
): Promise<boolean> {
  if (last?.actors !== actors || last.isWithdrawn || actors > maxActorsCompared) return false;
  const drawn = await drawRegister(visit);
  await drawn?.close();
  return drawn !== null && printOf(drawn.files) === last.print;
}

/** GET /donnees/registre: the files of the day, the dated versions, and for the territory’s team the act that adds one. */
export async function showRegisterData(visit: Visit): Promise<Response> {
  const w = inLang(versionWords, visit.lang);
  const mayPublish = may(visit.viewer, publicationPermissions, 'register.publish');
  const actors = mayPublish ? await directorySize(visit.ctx) : 0;
  const versions = await listVersions(visit.ctx);
  const isUnchanged =
    wasRefusedWith(visit, 'NOTHING_NEW') || (await isKnownUnchanged(visit, actors, versions[0]));
  return page(visit, {
    title: w.title,
    description: w.description,
    crumbs: [{ path: '/donnees', label: { fr: 'Données ouvertes', en: 'Open data' }[visit.lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        <section class="stack" aria-labelledby="versions">
          <h2 id="versions">{w.versions}</h2>
          <VersionTable visit={visit} versions={versions} />
          {actors > 0 &&
            (isUnchanged ? <p>{w.NOTHING_NEW}</p> : <PublishForm visit={visit} actors={actors} />)}
        </section>
        <section class="stack" data-gap="small" aria-labelledby="now">
          <h2 id="now">{w.now}</h2>
          <p>{w.nowHint}</p>
          <ul>
            {files.map((name) => (
              <li key={name}>
                <a href={visit.href(`/${name}`)}>{name}</a>
              </li>
            ))}
          </ul>

          <h3>{w.command}</h3>
          <TotemCommand lang={visit.lang} command="register export --out ./registre" />
        </section>
        <section class="stack" data-gap="small" aria-labelledby="licence">
          <h2 id="licence">{w.licence}</h2>
          <p>{w.licenceHint}</p>
          <p>
            <a href={openLicence.path} rel="external">
              {openLicence.title}
            </a>
          </p>
        </section>
      </>
    ),
  });
}

function PublishForm({ visit, actors }: { visit: Visit; actors: number }) {
  const w = inLang(versionWords, visit.lang);
  return (
    <div class="panel stack" data-gap="small">
      <h3 class="panel-title">{w.publishTitle}</h3>
      <publication.Form visit={visit} thing={{ openLast: actors > maxActorsCompared }} />
    </div>
  );
}

/** GET /donnees/registre/:number: one dated version, its files and their prints. */
export const showVersion: Screen = async (visit) => {
  const { version, files } = found(await findVersion(visit.ctx, visit.params['number']));
  const { lang } = visit;
  const w = inLang(versionWords, lang);
  const title = w.version(version.number);
  const path = versionPath(version.number);
  const corrections = await correctionsOn(visit.ctx, path);
  const mayWithdraw = may(visit.viewer, publicationPermissions, 'register.publish');
  const heading = `${title}, ${w.publishedOn(formatDay(version.at, lang))}`;
  return page(visit, {
    title: `${title} · ${w.title}`,
    description: w.publishedOn(formatDay(version.at, lang)),
    crumbs: [
      { path: '/donnees', label: { fr: 'Données ouvertes', en: 'Open data' }[lang] },
      { path: '/donnees/registre', label: w.title },
    ],
    heading: {
      kicker: w.title,
      text: heading,
      lead: (
        <>
          {w.actorsColumn} : {formatNumber(version.actors, lang)} · {w.relationsColumn} :{' '}
          {formatNumber(version.relations, lang)}
        </>
      ),
    },
    body: (
      <>
        {visit.url.searchParams.has('inchange') && (
          <Notice kind="info" role="status">
            <p>{w.NOTHING_NEW}</p>
          </Notice>
        )}
        {version.isWithdrawn && <Notice kind="warning" text={w.withdrawn} />}
        <p>{w.printHint}</p>
        <FileTable visit={visit} version={version} files={files} />
        <p>{w.licenceHint}</p>
        <Corrections visit={visit} corrections={corrections} mayEdit={false} />
        {mayWithdraw && (
          <p>
            <CorrectionLink
              visit={visit}
              path={`${path}/retrait`}
              about={title}
              label={version.isWithdrawn ? 'restore' : 'withdraw'}
            />
          </p>
        )}
      </>
    ),
  });
};

export const versionWithdrawal: ActScreens = correctionScreens({
  load: async ({ ctx, params }) => found(await findVersion(ctx, params['number'])).version,
  page: ({ lang }, { id, number }) => {
    const title = { fr: versionWords.version.fr(number), en: versionWords.version.en(number) };
    return {
      record: { kind: versionKind, id, title, listedOn: versionPath(number) },
      lead: versionWords.withdrawLead[lang],
      crumbs: [
        { path: '/donnees/registre', label: versionWords.title[lang] },
        { path: versionPath(number), label: title[lang] },
      ],
    };
  },
  act: ({ ctx }, _, request) => withdrawVersion(ctx, request),
  refusals: {},
});

interface FilesProps {
  readonly visit: Visit;
  readonly version: PublishedVersion;
  readonly files: readonly Piece[];
}

function FileTable({ visit, version, files }: FilesProps) {
  const { lang } = visit;
  const w = inLang(versionWords, lang);
  return (
    <DataTable
      caption={w.files}
      hideCaption
      rows={files}
      columns={[
        {
          head: w.file,
          cell: ({ filename }) =>
            version.isWithdrawn ? (
              filename
            ) : (
              <a href={visit.href(`${versionPath(version.number)}/${filename}`)}>{filename}</a>
            ),
        },
        { head: w.size, cell: (file) => w.bytes(formatNumber(file.bytes, lang)) },
        { head: w.print, cell: (file) => <code class="hash">{file.sha256}</code> },
      ]}
    />
  );
}

/** GET /donnees/registre/:number/:file: a file of a version, byte for byte as it was published. */
export const downloadVersionFile: Screen = async (visit) => {
  const { version, files } = found(await findVersion(visit.ctx, visit.params['number']));
  if (version.isWithdrawn) throw new Stop('NOT_FOUND', versionWords.withdrawn);
  const file = found(files.find((one) => one.filename === visit.params['file']));
  const response = found(await pieceStream(visit.ctx, file));
  response.headers.set('access-control-allow-origin', '*');
  return response;
};
