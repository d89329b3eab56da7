export { type Partner, partnerOf } from 'voting-sdk/api/partner';
