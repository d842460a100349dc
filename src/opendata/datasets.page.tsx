import type { VNode } from 'preact';
import { TotemCommand } from '#kit/api/totem-command.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { lastChange, type ScopedFile, scopedFiles } from './datasets.queries.ts';
import type { LeftOut, Link, OpenDataset } from './datasets.rules.ts';
import { opendataWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly dataset: OpenDataset;
  readonly others: readonly ScopedFile[];
  readonly changedAt: Date | null;
  /** Null when nothing can be missing from this file. */
  readonly leftOut: readonly LeftOut[] | null;
}

/** One file: what it holds, under which standard and licence, when it changed, and what it does not hold. */
export function DatasetCard({ visit, dataset, others, changedAt, leftOut }: Props) {
  const w = inLang(opendataWords, visit.lang);
  const id = `d-${dataset.file.replace(/[^a-z0-9]+/g, '-')}`;
  return (
    <section class="panel stack" data-gap="small" aria-labelledby={id}>
      <h2 class="panel-title" id={id}>
        {dataset.title[visit.lang]}
      </h2>
      <p>{dataset.holds[visit.lang]}</p>
      <dl class="facts">
        <Fact term={w.address}>
          <a href={visit.href(dataset.address)}>
            <code>{dataset.address}</code>
          </a>
        </Fact>
        <Fact term={w.format}>
          {dataset.format === 'Parquet' ? dataset.format : `${dataset.format}, UTF-8`}
        </Fact>
        <Fact term={w.standard}>
          {dataset.standard === null ? w.ownColumns : <External visit={visit} link={dataset.standard} />}
        </Fact>
        <Fact term={w.licence}>
          <External visit={visit} link={dataset.licence} />
        </Fact>
        <Fact term={w.lastChange}>
          {changedAt === null ? (
            w.noChange
          ) : (
            <time datetime={changedAt.toISOString()}>{formatInstant(changedAt, visit.lang)}</time>
          )}
        </Fact>
        {dataset.versions && (
          <Fact term={w.versions}>
            <a href={visit.href(dataset.versions)}>{w.versionsLink}</a>
          </Fact>
        )}
      </dl>
      {others.length > 0 && <Others visit={visit} others={others} />}
      <h3>{w.lacks}</h3>
      <ul>
        {dataset.lacks.map((one) => (
          <li key={one.fr}>{one[visit.lang]}</li>
        ))}
      </ul>
      {leftOut !== null && <Missing visit={visit} leftOut={leftOut} />}
    </section>
  );
}

function Others({ visit, others }: Pick<Props, 'visit' | 'others'>): VNode {
  return (
    <>
      <h3>{opendataWords.others[visit.lang]}</h3>
      <ul>
        {others.map((one) => (
          <li key={one.address}>
            <a href={visit.href(one.address)}>{one.organisation}</a>
          </li>
        ))}
      </ul>
    </>
  );
}

function Missing({ visit, leftOut }: { visit: Visit; leftOut: readonly LeftOut[] }) {
  const w = inLang(opendataWords, visit.lang);
  if (leftOut.length === 0) return <p>{w.nothingLeftOut}</p>;
  return (
    <>
      <h3>{w.leftOut}</h3>
      <ul>
        {leftOut.map((one) => (
          <li key={one.path}>
            <a href={visit.href(one.path)}>{one.title[visit.lang]}</a>
            <ul>
              {one.reasons.map((reason) => (
                <li key={reason.fr}>{reason[visit.lang]}</li>
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </>
  );
}

function External({ visit, link }: { visit: Visit; link: Link }) {
  return (
    <a href={link.url} rel="external">
      {link.name[visit.lang]}
    </a>
  );
}

/** GET /donnees: the files of this instance. The list is given by the top, which alone knows every module. */
export function showOpenData(all: readonly OpenDataset[]): Screen {
  return async (visit) => {
    const datasets = all.filter((one) => isOffered(visit.ctx, { path: one.address }));
    const w = inLang(opendataWords, visit.lang);
    const scoped = await scopedFiles(visit.ctx, datasets);
    const listed = await Promise.all(
      datasets.map(async (dataset) => ({
        dataset,
        others: scoped.filter((one) => one.dataset === dataset.address),
        changedAt: await lastChange(visit.ctx, dataset.subjects),
        leftOut: dataset.leftOut ? await dataset.leftOut(visit.ctx) : null,
      })),
    );
    return page(visit, {
      title: w.title,
      description: w.description,
      heading: {
        lead: w.lead,
        details: (
          <p>
            <a href={visit.href('/api')}>{w.api}</a>
          </p>
        ),
      },
      body: (
        <>
          {listed.map((one) => (
            <DatasetCard key={one.dataset.address} visit={visit} {...one} />
          ))}
          <section aria-labelledby="export">
            <h2 id="export">{w.exportTitle}</h2>
            <p>{w.exportHint}</p>
            <TotemCommand lang={visit.lang} command="export --out ./donnees" />
          </section>
        </>
      ),
    });
  };
}

/** GET /donnees/autres.json: the files of the other territories and assemblies, which `totem export` writes too. */
export function showScopedFiles(datasets: readonly OpenDataset[]): Screen {
  return async ({ ctx }) => json({ files: await scopedFiles(ctx, datasets) });
}
