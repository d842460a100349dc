import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { civilDay } from '#kit/dates/instant.ts';
import { launchChromium } from './chromium.ts';
import { startApp } from './start-app.ts';
import { streetOf, wordsOf } from './walk.ts';
import { sitting } from './walk-council.ts';
import { allRead, callsVote, casts, counts, type Hall, inOrder, openHall } from './walk-sitting.ts';

// A whole sitting as those who are in the room live it, on ten windows open together. Each test is a moment of the
// same sitting, in order; nobody reloads a page, save for the screen that is opened late on purpose.
const app = await startApp();
const browser = await launchChromium();
const complaints: string[] = [];
const street = streetOf(browser, app.url, complaints);
let hall: Hall;
let broken: string | null = null;

/** One moment of the sitting. After one that failed the others would only wait in vain: they are skipped, and say so. */
function moment(name: string, happens: () => Promise<void>): void {
  test(name, async (context) => {
    if (broken !== null) return context.skip(`it follows « ${broken} », which failed`);
    broken = name;
    await happens();
    broken = null;
  });
}

after(async () => {
  await browser.close();
  await app.stop();
});
hall = await openHall(street, complaints);

moment('arrivals: the desk is warned until the code of the hall brings the quorum', async () => {
  const { president, secretariat, screen, seats } = hall;
  for (const [first, last] of [
    ['1', '8'],
    ['10', '63'],
  ] as const) {
    await secretariat.writes('Du siège', first);
    await secretariat.writes('au siège', last);
    await secretariat.presses('Noter l’arrivée de ces membres');
    await secretariat.reads(first === '1' ? '8 présents sur 124.' : '62 présents sur 124.');
  }
  await president.reads(
    'Il manque 1 membre pour le quorum : aucun point ne peut être ouvert (L2121-17 CGCT).',
  );
  await inOrder('1-arrivals', { president, screen, nine: seats[9] });
  const code = (await screen.page.locator('.presence-code').textContent()) ?? '';
  await seats[9].writes('Code affiché dans la salle', code);
  await seats[9].presses('Je suis arrivé');
  await seats[9].reads('Présent depuis');
  await president.reads('Attention : le quorum est tout juste atteint.');
  await secretariat.unfolds('Liste des membres');
  await secretariat.presses('Arrivée du siège 64');
  await secretariat.presses('Arrivée du siège 65');
  await screen.reads('65 présents sur 124.');
});

moment('voices: one gives a proxy from home, another’s is noted, a third declares an interest', async () => {
  const { secretariat, seats } = hall;
  await seats[100].unfolds('Donner pouvoir');
  await seats[100].writes('Membre qui reçoit le pouvoir', '7');
  await seats[100].presses('Donner pouvoir');
  await seats[100].reads('Vous avez donné pouvoir au siège 7. Il cesse dès que vous arrivez.');
  await seats[7].reads('Vous détenez le pouvoir du siège 100 : vous voterez aussi en son nom.');
  await secretariat.opens(`${sitting}/pouvoirs`);
  await secretariat.writes('Membre qui donne pouvoir', '90');
  await secretariat.writes('Membre qui reçoit le pouvoir', '9');
  await secretariat.writes('Pouvoir daté du', civilDay(new Date()));
  await secretariat.presses('Enregistrer ce pouvoir');
  await seats[9].reads('Vous détenez le pouvoir du siège 90 : vous voterez aussi en son nom.');
  await seats[12].unfolds('Déclarer un intérêt');
  await seats[12].presses('Je déclare un intérêt au point 3');
  await secretariat.reads(/Point 3, siège 12\s: intérêt personnel à l’affaire/);
  await inOrder('2-voices', { secretariat, hundred: seats[100], twelve: seats[12] });
});

moment(
  'an ordinary vote: hands are counted, the count is contested and corrected, then proclaimed',
  async () => {
    const { president, secretariat, screen, seats } = hall;
    await president.presses('Ouvrir la séance');
    await screen.reads('La séance est ouverte.');
    await president.presses('Ouvrir le point 1');
    await president.reads(/quorum de 63 atteint \(65 présents/);
    await callsVote(hall, 'Vote ordinaire', 'Mettre aux voix le point 1');
    await screen.reads('Vote ordinaire ouvert');
    await seats[7].reads('Vote à main levée : levez la main, le secrétariat compte.');
    await secretariat.opens(`${sitting}/secretariat`);
    await counts(hall, 2, 1);
    for (const one of [screen, hall.public, president])
      await one.reads(
        /67 voix dans la salle\s: 65 présents et 2 représentés\./,
        'Total : 64 pour, 2 contre, 1 abstention.',
        one === president
          ? /corrigez-le avant la clôture/
          : /Ce décompte peut être contesté jusqu’à la clôture/,
      );
    await inOrder('3-ordinary', { secretariat, screen, seven: seats[7] });
    await counts(hall, 3, 1);
    await screen.reads('Total : 63 pour, 3 contre, 1 abstention.');
    await president.presses('Clore le scrutin du point 1');
    await seats[10].reads('Le président va proclamer le résultat.');
    await president.presses('Proclamer le résultat du point 1');
    await allRead({ ...hall, everybody: [screen, hall.public, ...Object.values(seats)] }, /Adopté/);
    await president.presses('Suspendre la séance');
    await screen.reads('Séance suspendue');
    await inOrder('4-suspended', { screen });
    await president.presses('Reprendre la séance');
    await screen.page.getByText('Séance suspendue').waitFor({ state: 'detached' });
  },
);

moment('the debate: a group’s time, the floor asked for from a phone, a point of order', async () => {
  const { president, screen, seats } = hall;
  await president.presses('Ouvrir le point 2');
  await president.follows('Fixer le temps des groupes');
  await president.writes('Temps total, en minutes', '20');
  await president.presses('Répartir selon les sièges');
  await president.presses('Donner la parole : Orateur 1 (fictif)');
  await screen.reads('Orateur 1 (fictif)');
  await screen.page.locator('tr[data-group-clock="running"]').waitFor();
  await seats[10].presses('Demander la parole');
  await seats[10].reads(/sur la liste/);
  await seats[10].presses('Demander un rappel au règlement');
  await seats[10].reads(/Rappel au règlement\./);
  await inOrder('5-debate', { president, screen, public: hall.public, ten: seats[10] });
  // Both requests of seat 10 wait; the point of order, asked for last, is listed first.
  await president.page
    .getByRole('button', { name: 'Donner la parole : Siège 10', exact: true })
    .first()
    .click();
  await screen.page.locator('.hall-speaker', { hasText: 'Siège 10' }).waitFor();
  await president.presses('Terminer : Siège 10');
  await screen.page.locator('.hall-speaker', { hasText: 'Orateur 1' }).waitFor();
  await president.presses('Terminer : Orateur 1 (fictif)');
  await screen.reads('Personne n’a la parole.');
});

moment('an amendment is voted before its text', async () => {
  const { president, secretariat, screen, seats } = hall;
  await secretariat.page.getByRole('link', { name: 'Déposer un amendement' }).first().click();
  await secretariat.writes('Déposé par le membre', '12');
  await secretariat.writes('Texte de l’amendement', 'Après l’article 2, ajouter un article.');
  await secretariat.presses('Enregistrer l’amendement');
  await president.reads(
    'Un amendement est encore en attente. Mettez-le aux voix ou retirez-le avant de voter le texte.',
  );
  await callsVote(hall, 'Vote ordinaire', 'Mettre aux voix l’amendement 1');
  await seats[7].reads('Amendement 1 au point 2, scrutin ouvert', 'Après l’article 2, ajouter un article.');
  await secretariat.opens(`${sitting}/secretariat`);
  await counts(hall, 60, 0);
  await screen.reads(/Total\s:\s7 pour, 60 contre/);
  await president.presses('Clore le scrutin de l’amendement 1');
  await president.presses('Proclamer le résultat de l’amendement 1');
  await hall.public.reads('Rejeté');
});

moment('a latecomer takes their voice back: the proxy lapses before the eyes of all', async () => {
  const { secretariat, screen, seats } = hall;
  const code = (await screen.page.locator('.presence-code').textContent()) ?? '';
  await seats[90].reads('Vous avez donné pouvoir au siège 9. Il cesse dès que vous arrivez.');
  await seats[90].writes('Code affiché dans la salle', code);
  await seats[90].presses('Je suis arrivé');
  await screen.reads('66 présents sur 124.');
  await seats[9].page.getByText('Vous détenez le pouvoir').waitFor({ state: 'detached' });
  await secretariat.opens(`${sitting}/pouvoirs`);
  await secretariat.reads('Caduc : le mandant est arrivé');
});

moment(
  'a public ballot: for oneself and by proxy, one mind changed; a late screen shows the count',
  async () => {
    const { president, screen, seats } = hall;
    const own = 'Votre vote, en votre nom';
    await callsVote(hall, 'Scrutin public', 'Mettre aux voix le point 2');
    await screen.reads('0 bulletin reçu sur 67 attendus.');
    await inOrder('6-ballot', { seven: seats[7], screen });
    await casts(seats[7], { legend: own, choice: 'Pour', button: 'Voter' });
    await seats[7].reads('Votre vote est enregistré');
    await casts(seats[7], {
      legend: 'Par pouvoir, pour le siège 100',
      choice: 'Contre',
      button: 'Voter pour le siège 100',
    });
    await seats[7].reads('Par pouvoir, pour le siège 100, votre vote est enregistré');
    await casts(seats[9], { legend: own, choice: 'Contre', button: 'Voter' });
    await seats[9].presses('Modifier ce vote');
    await casts(seats[9], { legend: own, choice: 'Pour', button: 'Remplacer mon vote' });
    await seats[9].reads('C’est votre 2e bulletin ; seul le dernier compte.');
    await casts(seats[90], { legend: own, choice: 'Abstention', button: 'Voter' });
    await screen.reads('4 bulletins reçus sur 67 attendus.');
    await inOrder('7-voted', { seven: seats[7], nine: seats[9], president, public: hall.public });
    const late = await street.passerBy();
    await late.opens(`${sitting}/ecran`);
    await late.reads('4 bulletins reçus sur 67 attendus.');
    await late.page.context().close();

    await president.presses('Simuler les bulletins restants');
    await screen.reads('67 bulletins reçus sur 67 attendus.');
    await president.presses('Clore le scrutin du point 2');
    await president.heading('Résultat proposé');
    await inOrder('8-counted', { president, screen });
    await president.presses('Proclamer le résultat du point 2');
    await allRead({ ...hall, everybody: [screen, hall.public, ...Object.values(seats)] }, /Adopté/);
    await seats[9].reads('Vous avez voté : Pour.');
    await hall.public.reads(/siège 100 par le siège 7/);
    await inOrder('9-result', { screen, public: hall.public, nine: seats[9] });
  },
);

moment(
  'a closed session is refused, then granted: the public reads one sentence, members go on',
  async () => {
    const { president, secretariat, screen, seats } = hall;
    await president.presses('Ouvrir le point 3');
    for (const [inFavour, against] of [
      ['30', '37'],
      ['40', '27'],
    ] as const) {
      await secretariat.opens(`${sitting}/huis-clos`);
      await secretariat.writes('Pour', inFavour);
      await secretariat.writes('Contre', against);
      await secretariat.writes('Abstentions', '0');
      await secretariat.presses('Enregistrer la décision');
      await secretariat.heading('Secrétariat de séance');
      if (inFavour === '30') await hall.public.reads(/Huis clos refusé/);
    }
    for (const one of [screen, hall.public]) {
      await one.reads('La séance se tient à huis clos.');
      assert.doesNotMatch(await wordsOf(one.page.locator('main')), /Vœu|Personne n’a la parole/);
    }
    await seats[7].reads('Point 3, en discussion');
    await inOrder('10-closed-session', { screen, public: hall.public, president });
    await president.unfolds('Mettre fin au huis clos');
    await president.presses('Oui, rouvrir la séance au public');
    await hall.public.reads(/Huis clos accordé/);
    await screen.heading('Vœu pour un bâtiment commun du numérique (essai)');
  },
);

moment(
  'a secret ballot: asked for by a third, confirmed, and of who voted what nothing is on any screen',
  async () => {
    const { president, secretariat, screen, seats } = hall;
    await secretariat.opens(`${sitting}/pouvoirs`);
    for (let seat = 20; seat <= 40; seat += 1)
      await secretariat.page.getByRole('checkbox', { name: `Siège ${seat}`, exact: true }).check();
    await secretariat.page.getByRole('radio', { name: 'Le scrutin secret', exact: true }).check();
    await secretariat.presses('Enregistrer ces demandes');
    await secretariat.reads(/Scrutin secret\s: 21 demandes, il en faut 22\./);
    await seats[10].unfolds('Demander un scrutin');
    await seats[10].presses('Je demande le scrutin secret');
    await president.reads(/Scrutin secret\s: 22 demandes, il en faut 22\./);
    await inOrder('11-requests', { president, secretariat, ten: seats[10] });
    await callsVote(hall, 'Scrutin secret', 'Mettre aux voix le point 3');
    await screen.reads('Scrutin secret ouvert');
    await seats[12].reads(/Vous avez déclaré un intérêt\s: vous ne prenez pas part à ce point/);
    const own = { legend: 'Votre bulletin secret', button: 'Voter', secret: 'secret' } as const;
    await inOrder('12-secret', { seven: seats[7], screen });
    await casts(seats[7], { ...own, choice: 'Contre' });
    await seats[7].reads('Votre bulletin est dans l’urne');
    await casts(seats[7], {
      ...own,
      legend: 'Par pouvoir, pour le siège 100',
      button: 'Voter pour le siège 100',
      choice: 'Pour',
    });
    await casts(seats[9], { ...own, choice: 'Blanc' });
    await casts(seats[90], { ...own, choice: 'Abstention' });
    for (const seat of [7, 9, 90] as const) {
      await seats[seat].reads('Votre bulletin est dans l’urne');
      await seats[seat].page.locator('form.ballot').first().waitFor({ state: 'detached' });
      const shown = await wordsOf(seats[seat].page.getByRole('main'));
      assert.doesNotMatch(shown, /Pour|Contre|Abstention|Blanc/, `seat ${seat} is not told what it voted`);
    }
    await president.reads('4 bulletins reçus sur 66 attendus.');
    await namesNothing(hall);
    await inOrder('13-in-the-box', { seven: seats[7], president });
    await president.presses('Simuler les bulletins restants');
    await president.reads('66 bulletins reçus sur 66 attendus.');
    await president.presses('Clore le scrutin du point 3');
    await president.presses('Proclamer le résultat du point 3');
    await allRead(
      { ...hall, everybody: [screen, hall.public, ...Object.values(seats)] },
      /Adopté|Non adopté/,
    );
    await hall.public.reads(/Scrutin secret\s: aucun nom n’est enregistré/);
    await namesNothing(hall);
    await inOrder('14-secret-result', { screen, public: hall.public, seven: seats[7] });
  },
);

/** No page says how a seat voted in the secret ballot on item 3: no name, no drawing of the seats, no « you voted ». */
async function namesNothing({ everybody, public: reader }: Hall): Promise<void> {
  for (const { page } of everybody) {
    const shown = page === reader.page ? page.locator('#point-3') : page.locator('main');
    const said = await wordsOf(shown);
    assert.doesNotMatch(said, /Vous avez voté\s:|Votes par membre|[Vv]otre vote est enregistré/, page.url());
    assert.equal(await shown.locator('.seat-map').count(), 0, page.url());
  }
}

moment(
  'the sitting is closed; what was examined is public at once, and the draft says what it lacks',
  async () => {
    const { president, secretariat, screen } = hall;
    await president.presses('Lever la séance');
    await screen.reads('Séance levée');
    assert.equal(
      await screen.page.evaluate('window.sameDocument'),
      true,
      'the hall screen was never loaded again',
    );
    assert.equal(await hall.public.page.evaluate('window.sameDocument'), true, 'nor the public page');
    await inOrder('15-end', { screen, public: hall.public, president });
    await hall.public.follows('Délibérations examinées');
    await hall.public.heading('Délibérations examinées');
    const listed = await wordsOf(hall.public.page.locator('main'));
    for (const said of [/Approbation du procès-verbal/, /Soutien de la Métropole/, /Vœu relatif/])
      assert.match(listed, said);
    await secretariat.opens(`${sitting}/proces-verbal`);
    await secretariat.reads(/Il manque \d+ mentions? sur douze/);
    const draft = await wordsOf(secretariat.page.locator('main'));
    assert.match(draft, /siège 100, pouvoir du .* à siège 7/);
    assert.match(draft, /Siège 12, ayant un intérêt à l’affaire/);
    assert.match(draft, /Scrutin secret\s*Votants/);
    await inOrder('16-record', { public: hall.public, secretariat });
  },
);

test('on the whole way, no script and no console complained', () => {
  assert.deepEqual(complaints, []);
});
