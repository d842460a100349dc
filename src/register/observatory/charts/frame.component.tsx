import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { addressWith, type Drawn, framePath, picturePaths } from '#register/actors/model/pictures.rules.ts';
import type { Drawing, Sketch } from './drawing.component.tsx';
import { lookingWords } from './messages.ts';

/** It scrolls where it is narrower than its drawing. */
export function SketchFrame({ sketch, label }: { readonly sketch: Sketch; readonly label: string }): VNode {
  return (
    <section class="picture-frame" aria-label={label} tabindex={0} data-drawing>
      {sketch.node}
      {sketch.narrow}
    </section>
  );
}

/** The drawing, its key, what must be known to read it: the same in a page and in a frame. */
export function PictureBody({ visit, drawing }: { visit: Visit; drawing: Drawing }) {
  if (drawing.body) return drawing.body;
  const w = inLang(lookingWords, visit.lang);
  return (
    <div class="stack" data-gap="small">
      {drawing.sketch && (
        <>
          {drawing.live}
          {drawing.folded ? (
            <div class="stack" data-gap="small" data-drawing>
              {drawing.folded}
            </div>
          ) : (
            <SketchFrame sketch={drawing.sketch} label={w.scroll} />
          )}
          {drawing.legend}
        </>
      )}
      <PictureNotes drawing={drawing} />
    </div>
  );
}

export function PictureNotes({ drawing: { facts, second } }: { drawing: Drawing }): VNode {
  return (
    <>
      {facts.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {second && (
        <>
          <h2>{second.title}</h2>
          <div class="picture-frame">
            {second.sketch.node}
            {second.sketch.narrow}
          </div>
        </>
      )}
    </>
  );
}

type FootProps = { visit: Visit; picture: Drawn; filters: ActorFilters; drawing: Drawing };

/** How to take a picture away: as a file, as its table, in another page; and under a name, for the team. */
export function PictureFoot({ visit, picture, filters, drawing, maySave }: FootProps & { maySave: boolean }) {
  const w = inLang(lookingWords, visit.lang);
  const address = (path: string) => visit.href(addressWith(path, filters, drawing.extra));
  const svg = address(`${picturePaths[picture]}.svg`);
  return (
    <div class="columns">
      <section class="stack" data-gap="small" aria-labelledby="keep">
        <h2 id="keep">{w.keep}</h2>
        <ul>
          {drawing.sketch && (
            <li>
              <a href={svg} data-turbo="false">
                {w.svg}
              </a>
            </li>
          )}
          {drawing.sketch && !drawing.print && (
            <li hidden>
              <button class="button" data-kind="quiet" type="button" data-png={svg} data-failed={w.pngFailed}>
                {w.png}
              </button>
            </li>
          )}
          <li>
            <a href={address(`${picturePaths[picture]}.csv`)} data-turbo="false">
              {w.csv}
            </a>
          </li>
          {drawing.moreFiles.map(({ path, label }) => (
            <li key={path}>
              <a href={visit.href(path)} data-turbo="false">
                {label}
              </a>
            </li>
          ))}
        </ul>
        {maySave && (
          <p>
            <a
              class="button"
              data-kind="secondary"
              href={visit.href(
                addressWith('/vues/nouvelle', filters, [...drawing.extra, ['vue', picture] as const]),
              )}
            >
              {w.save}
            </a>
          </p>
        )}
      </section>
      <EmbedCode
        visit={visit}
        path={addressWith(framePath(picture), filters, drawing.extra)}
        title={drawing.title}
      />
    </div>
  );
}

/** Licence, date of the data, who must be quoted. `at` is when the register last changed. */
export function creditLines(visit: Visit, at: Date | null, credits: readonly string[]): string[] {
  const w = inLang(lookingWords, visit.lang);
  const licence = at === null ? w.undatedLicence : w.licence(formatPartialDate(civilDay(at), visit.lang));
  return [licence, ...credits.map((line) => `${line}.`)];
}
