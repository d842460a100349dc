// The preview and the result of a batch of downloaded logos.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { paged } from '#kit/ui/paged.tsx';
import type { LogoBatch } from './batch.queries.ts';
import { downloadWords } from './download.messages.ts';
import type { NamedActor } from './file-names.rules.ts';
import { pngAddress, type StoredLogo } from './rules.ts';

/** A listing shows one default image for all the companies that gave it none. */
const sameImageMax = 3;

interface Image {
  readonly logo: StoredLogo;
  readonly actorIds: string[];
}

function imagesOf({ files }: LogoBatch): Image[] {
  const images = new Map<string, Image>();
  for (const file of files) {
    if (!('logo' in file) || !file.actorId) continue;
    const image = images.get(file.logo.sha256) ?? { logo: file.logo, actorIds: [] };
    image.actorIds.push(file.actorId);
    images.set(file.logo.sha256, image);
  }
  return [...images.values()];
}

export function repeatedImageQuestions(batch: LogoBatch, lang: Lang): Question[] {
  const w = inLang(downloadWords, lang);
  return imagesOf(batch).flatMap(({ logo, actorIds }): Question[] => {
    if (actorIds.length <= sameImageMax) return [];
    const content = <img class="logo" src={pngAddress(logo.icon)} alt="" />;
    return [
      { kind: 'note', name: `image-${logo.sha256}`, label: '', content },
      {
        kind: 'tick',
        name: `repeated-${logo.sha256}`,
        label: w.repeated(actorIds.length),
        hint: w.repeatedHint,
      },
    ];
  });
}

/** The logos that the answers to those questions leave to publish, by actor id. */
export function chosenDownloads(
  batch: LogoBatch,
  isTicked: (name: string) => boolean,
): Map<string, StoredLogo> {
  return new Map(
    imagesOf(batch)
      .filter(({ logo, actorIds }) => actorIds.length <= sameImageMax || isTicked(`repeated-${logo.sha256}`))
      .flatMap(({ logo, actorIds }) => actorIds.map((id) => [id, logo] as const)),
  );
}

interface Props {
  readonly visit: Visit;
  readonly batch: LogoBatch;
  readonly actors: readonly NamedActor[];
}

export function DownloadedFiles({ visit, batch, actors }: Props): VNode {
  const w = inLang(downloadWords, visit.lang);
  const files = new Map(batch.files.map((file) => [file.actorId, file]));
  const rows = actors.flatMap((actor) => {
    const file = files.get(actor.id);
    return file ? [{ ...file, actor }] : [];
  });
  const logos = paged(
    visit,
    rows.filter((row) => 'logo' in row),
    { label: w.downloaded, size: 60, anchor: 'logos' },
  );
  const failed = paged(
    visit,
    rows.filter((row) => 'fault' in row),
    { label: w.failed, parameter: 'echecs', size: 20, anchor: 'echecs' },
  );
  const link = ({ slug, name }: NamedActor): VNode => (
    <a href={visit.href(`/acteurs/${slug}/logo`)}>{name}</a>
  );
  return (
    <>
      {logos.rows.length > 0 && (
        <section class="stack" aria-labelledby="logos">
          <h2 id="logos">{w.downloaded}</h2>
          <p class="muted">{w.downloadedHint}</p>
          <ul class="logo-grid">
            {logos.rows.map(({ actor, logo }) => (
              <li class="logo-row" key={actor.id}>
                <img class="logo" src={pngAddress(logo.icon)} alt="" />
                {link(actor)}
              </li>
            ))}
          </ul>
          {logos.links}
        </section>
      )}
      <DataTable
        id="echecs"
        caption={w.failed}
        rows={failed.rows}
        columns={[
          { head: w.organisation, cell: ({ actor }) => link(actor) },
          { head: w.reason, text: true, cell: ({ fault }) => fault[visit.lang] },
          { head: w.address, text: true, cell: ({ path }) => <span class="logo-address">{path}</span> },
        ]}
      />
      {failed.links}
    </>
  );
}
