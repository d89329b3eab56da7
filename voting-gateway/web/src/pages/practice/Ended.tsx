/** Where the links of an ended practice lead. Its organiser passes through here too, on the way back. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { useTranslations } from 'use-intl';
import { Redirect } from 'wouter';
import { wayBack } from '../../app/detour';
import { networkQuery } from '../../services/network';
import { ButtonLink } from '../../ui/Button';
import { Page } from '../../ui/Page';
import { toast } from '../../ui/toasts';
import { removeLeftovers } from './leftovers';

export default function Ended(): ReactNode {
  const t = useTranslations('erased.practice');
  const { data: network } = useQuery(networkQuery);
  const isOnWayBack = new URLSearchParams(location.search).has('back');
  const done = t('done');
  useEffect(() => {
    void removeLeftovers();
    if (isOnWayBack) toast(done);
  }, [isOnWayBack, done]);
  if (isOnWayBack) return <Redirect to={wayBack(location)} replace />;
  return (
    <Page title={t('title')} lead={t('lead')} narrow>
      <p>{t('real')}</p>
      {network?.single_server === false && <p className="small muted">{t('elsewhere')}</p>}
      <div className="row">
        <ButtonLink to="/">{t('home')}</ButtonLink>
      </div>
    </Page>
  );
}
