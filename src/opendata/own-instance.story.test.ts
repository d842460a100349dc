import assert from 'node:assert/strict';
import { onEmpty } from '../../test/harness/world.ts';

onEmpty(
  'the API, open data and evidence pages of an own instance say nothing of the example',
  async (world) => {
    for (const path of ['/api', '/api/openapi.json', '/donnees', '/chiffres', '/sources', '/engagements']) {
      for (const address of [path, `/en${path}`]) {
        const page = await world.visitor().get(address);
        assert.equal(page.status, 200, address);
        const text = page.root.querySelector('main')?.text ?? page.body;
        assert.deepEqual(
          text.match(/.{0,60}(grenobl|isère|french.tech|kalray|meylan|38185|\b2014\b).{0,30}/gi),
          null,
          address,
        );
      }
    }
  },
);
