import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { drawSlides } from '#kit/pdf/slide-layout.ts';
import { page } from '#kit/ui/page.tsx';
import { SlidePicture, SlideText } from '#kit/ui/slide/slide.tsx';
import { itemPapersWords } from '../agenda/papers.messages.ts';
import { itemPapersPath } from '../agenda/papers.rules.ts';
import { SpeakerClock } from '../debate/speakers.component.tsx';
import { councilWords } from '../model/messages.ts';
import { publicSitting } from '../model/public-debate.rules.ts';
import { readableItem } from '../papers/request.page.ts';
import { type PublicNames, publicDeck } from '../papers/slides.page.tsx';
import { withPublicNames } from '../sittings/names.page.ts';
import { addressOf, liveOf } from '../sittings/request.page.ts';
import { showHall } from './hall.page.tsx';
import { hallScene, showsSlides } from './hall-scene.rules.ts';

/** GET /conseil/seances/:slug/points/:rank/diapositives/:number: the hall screen, with a slide above the speaker's clock. */
export function showSlide(publicNames: PublicNames): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const { sitting, item } = await readableItem(visit);
    if (!showsSlides(sitting, item)) return showHall(visit);
    const deck = found(await publicDeck(ctx, item.id, publicNames));
    const { slides } = deck;
    const number = Number(visit.params['number']);
    const slide = found(slides[number - 1]);
    const [drawn] = await drawSlides({ ...deck, slides: [slide] }, ctx.files, number);
    const scene = hallScene(await withPublicNames(visit, publicSitting(sitting)));
    const w = inLang(itemPapersWords, lang);
    const hrefOf = (other: number): string =>
      visit.href(itemPapersPath(sitting.slug, item.rank, `diapositives/${other}`));
    return page(visit, {
      title: `${w.slidesOf(item.rank)}, ${number} / ${slides.length}`,
      frame: 'hall',
      live: liveOf(sitting),
      body: (
        <>
          <main class="slide-frame" id="main" tabindex={-1}>
            <SlidePicture drawn={found(drawn)} />
            <div class="slide-text" lang="fr">
              <h1>{slide.title}</h1>
              <SlideText slide={slide} />
            </div>
          </main>
          <footer class="slide-foot">
            {scene.kind === 'speech' && (
              <>
                <p>{scene.speech.speaker}</p>
                <SpeakerClock lang={lang} speech={scene.speech} now={ctx.now()} />
              </>
            )}
            <nav aria-label={w.slides}>
              <a href={visit.href(addressOf(sitting, '/ecran'))}>{councilWords.hallScreen[lang]}</a>
              {number > 1 && (
                <a rel="prev" href={hrefOf(number - 1)}>
                  {w.previous}
                </a>
              )}
              <span>{`${number} / ${slides.length}`}</span>
              {number < slides.length && (
                <a rel="next" href={hrefOf(number + 1)}>
                  {w.next}
                </a>
              )}
            </nav>
          </footer>
        </>
      ),
    });
  };
}
