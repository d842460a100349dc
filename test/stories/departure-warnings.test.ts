import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { departureWords } from '#people/mandates/messages.ts';
import { filled } from '../harness/wording.ts';
import { story } from '../harness/world.ts';

const lastHolder = filled(departureWords.lastHolder, '{role}');

story(
  'the pages of a council and of a label’s team warn before a role’s last holder leaves',
  async (world) => {
    const clerk = await world.enter('mandate/council-secretariat');
    for (const form of ['depart', 'remplacement']) {
      (await clerk.get(`/conseil/membres/1/${form}`)).shows(lastHolder);
      (await clerk.get(`/conseil/membres/2/${form}`)).lacks(lastHolder);
    }

    const lead = await world.enter('mandate/territory-lead');
    const team = '/candidatures/digital-grenoble-repetition/dossier/equipe';
    (await lead.get(team)).lacks(lastHolder);
    const left = await lead.post(team, { act: 'end', mandate: exampleId('mandate/territory-editor-2') });
    assert.equal(left.status, 200);
    left.shows(lastHolder);
  },
);
