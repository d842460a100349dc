import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('c2007be21-example');
testBackup('c2007be21-example', 'embedded');
