import{v as e}from"./application-DiRRuJdq.js";function t(t){let n=new Blob([JSON.stringify(t,null,2),`
`],{type:`application/json`});e(n,`receipt-${t.code.slice(0,9)}.json`)}export{t};